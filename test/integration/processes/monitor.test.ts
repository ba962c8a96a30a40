/**
 * The page of the monitor before a real swarm: eight processes over Mosquitto, a monitor process, and Chromium. What
 * the page says is held against what the members traced. test/monitor/view/simulated.test.ts checks in virtual time
 * how soon a change is shown.
 */
import type { Page } from 'playwright-core';
import { expect, type TestContext, test } from 'vitest';
import { chromiumForFile, openPage, picture } from '../../support/browser.ts';
import { until } from '../../support/until.ts';
import { continueWithout } from './attendant.ts';
import type { TraceLine } from './judge.ts';
import { look, startMonitor, TOKEN, wronglyShown } from './monitored.ts';
import { monoMs, PATIENT, type Swarm, type SwarmOptions, withSwarm } from './swarm.ts';

const browser = chromiumForFile();
const TIMEOUT_MS = 60_000;
const soon = (what: string, isSo: () => Promise<boolean>) => until(what, isSo, TIMEOUT_MS);

/** Seven robots and a pad. A robot is always waiting. */
const EIGHT = { robots: 7, chargeMs: 2000, telemetry: true } as const;

interface Stage {
  readonly swarm: Swarm;
  readonly page: Page;
}

async function withPage(
  options: SwarmOptions,
  hash: string,
  scenario: (stage: Stage) => Promise<void>,
): Promise<void> {
  await withSwarm(options, async (swarm) => {
    const opened = await openPage(browser(), `${await startMonitor(swarm)}/${hash}`);
    swarm.defer(() => opened.close());
    opened.page.setDefaultTimeout(TIMEOUT_MS);
    swarm.startAll();
    await scenario({ swarm, page: opened.page });
    expect(opened.problems).toEqual([]);
  });
}

/** Attached to the test in the runner's report. */
async function attach({ annotate }: TestContext, page: Page, name: string): Promise<void> {
  const path = await picture(page, name);
  if (path !== null) await annotate(name, { path, contentType: 'image/png' });
}

const alarmOf = (page: Page, id: string) =>
  page.locator('.alarm', { has: page.locator(`.alarm-where a:text-is("${id}")`) });

test('the page follows eight members through a crash on the pad and a broker outage', async (context) => {
  await withPage({ name: 'page', ...EIGHT }, '', async (stage) => {
    await isShown(stage, context);
    await aKillOnThePad(stage, context);
    await aBrokerThatIsGone(stage, context);
    expect(stage.swarm.judge()).toEqual([]);
  });
});

/** Waits until the page has shown so many robots on the pad, each in a state that was true at some time since this call. */
async function follows(swarm: Swarm, page: Page, occupants: number): Promise<void> {
  const sinceMs = monoMs();
  const seen = new Set<string>();
  await soon(`the page shows ${occupants} robots on the pad in turn`, async () => {
    const shown = await look(page);
    const violations = wronglyShown([shown], swarm.lines(), shown.monoMs - sinceMs);
    if (shown.isLive && shown.occupant !== null && violations.length === 0)
      seen.add(shown.occupant);
    await page.waitForTimeout(100);
    return seen.size >= occupants;
  });
}

async function isShown({ swarm, page }: Stage, context: TestContext): Promise<void> {
  await swarm.entries(1, [await swarm.someoneInside()]);
  await soon('the page shows everybody', async () => {
    const { isLive, leader, phases } = await look(page);
    const known = Object.values(phases).filter((phase) => phase !== 'unknown');
    return isLive && leader !== null && known.length === swarm.robots.length;
  });
  await follows(swarm, page, 3);
  await attach(context, page, 'monitor-eight-processes');
}

/** It appears as an alarm, and once the robot is moved as the next entry; when the robot is back the alarm goes. */
async function aKillOnThePad({ swarm, page }: Stage, context: TestContext): Promise<void> {
  const inside = await swarm.someoneInside();
  const killed = swarm.mark();
  await swarm.kill(inside);
  await alarmOf(page, inside).first().waitFor();
  await attach(context, page, 'monitor-killed-on-the-pad');
  await continueWithout(swarm, [inside], killed);
  await soon('it is shown on the pad', async () => {
    const { occupant } = await look(page);
    return occupant !== null && occupant !== inside;
  });
  swarm.start(inside);
  await alarmOf(page, inside).first().waitFor({ state: 'detached' });
}

/** What is shown is marked as old, and is live again. */
async function aBrokerThatIsGone({ swarm, page }: Stage, context: TestContext): Promise<void> {
  await soon('the page is live', async () => (await look(page)).isLive);
  await swarm.broker.kill();
  await page.locator('.live-banner[data-up=no]').waitFor();
  await soon('what is shown is marked', async () => !(await look(page)).isLive);
  await attach(context, page, 'monitor-broker-gone');
  await swarm.broker.restart();
  await soon('the page is live again', async () => (await look(page)).isLive);
  await follows(swarm, page, 2);
  await attach(context, page, 'monitor-broker-back');
}

test('releasing a pad from the page starts a new epoch, and records the operator and the reason', async (context) => {
  // Each charge takes minutes, and everybody wants one.
  const options = {
    name: 'page-release',
    robots: 3,
    speed: 10,
    telemetry: true,
    battery: () => 30,
    timing: PATIENT,
  };
  await withPage(options, `#token=${TOKEN.secret}`, async ({ swarm, page }) => {
    const hangs = await swarm.someoneInside();
    await soon('it is shown on the pad', async () => (await look(page)).occupant === hangs);
    const before = swarm.mark();
    await page.locator('li.pad h3 a').click();
    await page.locator('button[data-verb=release]').click();
    await page.locator('form.confirm input[type=text]').fill('it hangs on its dock');
    await attach(context, page, 'monitor-release');
    await page.locator('form.confirm button[type=submit]').click();
    await page.locator('.outcome[data-ok=yes]:not(:empty)').waitFor();
    const isMint = ({ event, reason }: TraceLine) => event === 'mint' && reason === 'released';
    const mint = await swarm.line('a token is minted', isMint, before);
    const isOut = ({ event, from }: TraceLine) => event === 'exit' && from === hangs;
    await swarm.line('it leaves', isOut, before);
    const isNext = ({ event, from }: TraceLine) => event === 'enter' && from !== hangs;
    const next = await swarm.line('the next one enters', isNext, before);
    expect(next.epoch).toBeGreaterThanOrEqual(mint.epoch!);
    await page.keyboard.press('Escape');
    await soon('the next one is shown', async () => (await look(page)).occupant === next.from);
    await page.locator('nav a[href*=history]').click();
    const row = page.locator('tr', { hasText: 'it hangs on its dock' });
    await row.waitFor();
    expect(await row.textContent()).toContain(TOKEN.name);
    await attach(context, page, 'monitor-history');
    expect(swarm.judge({ robots: [hangs, next.from] })).toEqual([]);
  });
});
