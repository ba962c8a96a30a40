/**
 * What the monitor's page says about a stuck robot, a dead pad and a lost broker, with real
 * processes and one pad. The cause must come first, and nothing may claim that charging continues.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { vacancyLabel } from '../../../monitor/page/swarm/status.ts';
import { chromiumForFile, openPage, picture, textOf } from '../../support/browser.ts';
import { pad } from '../../support/fake-swarm.ts';
import { startMonitor, TOKEN } from './monitored.ts';
import { PATIENT, type Swarm, withSwarm } from './swarm.ts';

const browser = chromiumForFile();

/** A robot that charges quickly, and cannot leave the pad until the file in its argument exists. */
const STUCK_ROBOT = `
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
let [place, battery] = ['away', 30];
createInterface({ input: process.stdin }).on('close', () => process.exit()).on('line', (line) => {
  const order = JSON.parse(line).do;
  if (order === 'approach') place = 'docked';
  if (order === 'leave' && place === 'docked') place = 'leaving';
});
setInterval(() => {
  if (place === 'docked') battery = Math.min(100, battery + 2);
  if (place === 'leaving' && existsSync(process.argv[2])) place = 'away';
  console.log(JSON.stringify({ place, battery }));
}, 100);
`;

test('the page names the cause first: a stuck robot, a dead pad, a lost broker', async () => {
  // The default docked lease would keep a new pad closed for three minutes.
  const timing = PATIENT.replace(' }', ', dockedLeaseMs: 8000 }');
  // The other robots request the pad only when told to, and then charge for minutes.
  const options = { robots: 3, speed: 5, battery: () => 60, telemetry: true, timing };
  await withSwarm({ name: 'situations', ...options }, async (swarm) => {
    const [program, freed] = [join(swarm.folder, 'stuck.mjs'), join(swarm.folder, 'freed')];
    writeFileSync(program, STUCK_ROBOT);
    const board = JSON.stringify({ program: [process.execPath, program, freed], leaveMs: 1000 });
    writeFileSync(
      swarm.file,
      readFileSync(swarm.file, 'utf8').replace(/\{ virtual: .*? \} \}/, board),
    );
    const url = await startMonitor(swarm);
    const { page, problems, close } = await openPage(browser(), url);
    swarm.defer(close);
    page.setDefaultTimeout(swarm.options.waitTimeoutMs);

    swarm.startAll();
    await swarm.line('r1 enters', ({ event }) => event === 'enter', 0);
    for (const id of ['r2', 'r3']) await swarm.until(`${id} accepts`, () => sendToCharge(url, id));
    await stuckRobot(page);
    writeFileSync(freed, '');
    await completedCharge(page);
    await deadPad(swarm, page);
    await lostBroker(swarm, page);
    expect(problems).toEqual([]);
  });
});

async function sendToCharge(url: string, member: string): Promise<boolean> {
  const response = await fetch(`${url}/api/command`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${TOKEN.secret}` },
    body: JSON.stringify({ verb: 'charge', member }),
  });
  return ((await response.json()) as { ok: boolean }).ok;
}

/** Waits for the first alarm and its consequences, and checks it on a desktop and on a phone. */
async function expectFirst(page: Page, code: string, cause: RegExp, consequences: RegExp) {
  const first = page
    .locator('.alarm')
    .first()
    .and(page.locator(`[data-code=${code}]`));
  await first.locator('.alarm-text', { hasText: cause }).waitFor();
  await first.locator('.consequences li', { hasText: consequences }).first().waitFor();
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const { y, height } = (await first.locator('.alarm-text').boundingBox())!;
    expect(y + height).toBeLessThan(400);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    await picture(page, `${code}-${width}`);
  }
  expect(await textOf(page.locator('body'))).not.toMatch(/other pad|No alarms|continues/);
  expect(await textOf(page.locator('.occupant'))).not.toBe('Free');
}

async function stuckRobot(page: Page): Promise<void> {
  await expectFirst(page, 'blocking-pad', /\br1\b.*\bp1\b/, /(?=.*\br2\b).*\br3\b/);
  expect(await page.title()).toMatch(/^\(\d+\) .*\br1\b/);
  await page.locator('.facts', { hasText: /(?<!\d)2 robots/ }).waitFor();
}

async function completedCharge(page: Page): Promise<void> {
  await page.locator('.occupant:has([data-phase=charging])', { hasText: /r[23]/ }).waitFor();
  await page.evaluate("location.hash = '#swarm/r1'");
  await page
    .locator('.logbook [data-kind=charge][data-level=info]', { hasText: /3\d\D+(9\d|100) %.*p1/ })
    .waitFor();
  await page.locator('.battery-chart').waitFor();
  await page.keyboard.press('Escape');
}

async function deadPad(swarm: Swarm, page: Page): Promise<void> {
  await swarm.kill('p1');
  await page
    .locator('.occupant', { hasText: vacancyLabel(pad('p1', { online: false }), []) })
    .waitFor();
  await expectFirst(page, 'member-offline', /\bp1\b/, /\br[23]\b/);
  expect(await page.title()).toMatch(/^\(\d+\) .*\bp1\b/);
  await page.locator('.pad .charge-count', { hasText: /: 1\s\D+ 1\s\D+$/ }).waitFor();
}

async function lostBroker(swarm: Swarm, page: Page): Promise<void> {
  await swarm.broker.kill();
  await expectFirst(page, 'broker-down', /./, /./);
  expect(await page.title()).toMatch(/^\(!\) /);
  expect(await page.locator('main').getAttribute('data-live')).toBe('no');
}
