/** The battery history and the charges in pad cards and panels, in Chromium. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { alarmOf, chargeHistory } from '../../../monitor/page/sample.ts';
import {
  axeFindings,
  chromiumForFile,
  dataOf,
  type OpenedPage,
  openPage,
  picture,
} from '../../../support/browser.ts';
import { type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';

const MINUTE_MS = 60_000;
const nowMs = Date.now();
const browser = chromiumForFile();
let monitor: FakeMonitor;
let opened: OpenedPage;

beforeAll(async () => {
  const view = fakeSwarm({ robots: 2, pads: 2 });
  const historySinceMs = nowMs - 48 * 60 * MINUTE_MS;
  monitor = await openFakeMonitor({
    view: { ...view, hub: { ...view.hub, historySinceMs } },
    history: chargeHistory(nowMs),
  });
  opened = await openPage(browser(), monitor.url, { width: 390 });
}, 180_000);
afterAll(async () => {
  await opened.close();
  await monitor.close();
  expect(opened.problems).toEqual([]);
});

async function openPanel(id: string) {
  await opened.page.evaluate(`location.hash = '#swarm/${id}'`);
  const panel = opened.page.getByRole('dialog', { name: id });
  await panel.locator('.logbook').waitFor();
  return panel;
}

test('each pad card counts its own charges', async () => {
  const counts = opened.page.locator('.pad .charge-count');
  expect([await dataOf(counts.nth(0)), await dataOf(counts.nth(1))]).toEqual([
    '24 300 2 1',
    '24 0 0',
  ]);
});

test("a pad's panel lists its charges, and claims no more time than the history covers", async () => {
  const panel = await openPanel('p1');
  expect(monitor.asked.some(({ searchParams }) => searchParams.get('pad') === 'p1')).toBe(true);
  const rows = panel.locator('.logbook li');
  expect(await dataOf(rows.nth(1))).toMatch(/20 44 25 r1$/);
  expect(await rows.count()).toBe(8);
  await panel.locator('.logbook + button').click();
  expect(await dataOf(panel.locator('.logbook + .muted'))).toBe('10');
  expect(await rows.count()).toBe(10);
  await panel.getByRole('button', { name: '7 d' }).click();
  // The start of the history replaces the length of the range.
  await panel.locator('.charge-count .number').waitFor();
});

test("a robot's panel draws its battery, and marks gaps in the data", async () => {
  const panel = await openPanel('r1');
  expect(await dataOf(panel.locator('figcaption'))).toBe('20 90');
  const path = await panel.locator('.battery-line').getAttribute('d');
  expect(path!.replace(/[^ML]/g, '')).toBe('MLLML');
  await picture(opened.page, 'robot-history', false);
  expect(await axeFindings(opened.page)).toEqual([]);
});

test('the battery of a robot with a display name is drawn too', async () => {
  const view = fakeSwarm({ robots: 2 });
  const robots = { ...view.robots, r1: { ...view.robots.r1!, name: 'Rosie' } };
  const named = await openFakeMonitor({ view: { ...view, robots }, history: chargeHistory(nowMs) });
  onTestFinished(() => named.close());
  const { page, close } = await openPage(browser(), `${named.url}#swarm/r1`);
  onTestFinished(close);
  const panel = page.getByRole('dialog', { name: 'Rosie' });
  await panel.locator('.logbook').waitFor();
  expect(await dataOf(panel.locator('figcaption'))).toBe('20 90');
});

test('without a history, no pad claims zero charges, and a panel gives the reason', async () => {
  const view = fakeSwarm({ robots: 2 });
  const none = { ...view.hub, historyBytes: null, historySinceMs: null };
  const bare = await openFakeMonitor({ view: { ...view, hub: none }, history: () => undefined });
  onTestFinished(() => bare.close());
  const { page, close } = await openPage(browser(), `${bare.url}#swarm/r1`);
  onTestFinished(close);
  await page.getByText('there is no such history').waitFor();
  expect(await page.locator('.charge-count, .battery-chart').count()).toBe(0);
});

test('an alarm opens its row of the manual, and its fix opens the section that it cites', async () => {
  const alarms = [
    alarmOf({ code: 'no-charge', mend: 'See docs/reference/monitoring.md#history.' }),
  ];
  const alarmed = await openFakeMonitor({ view: { ...fakeSwarm({ robots: 2 }), alarms } });
  onTestFinished(() => alarmed.close());
  const { page, problems, close } = await openPage(browser(), alarmed.url, { width: 390 });
  onTestFinished(close);
  for (const [index, id] of ['history', 'no-charge'].entries()) {
    await page.goto(alarmed.url);
    await page.locator('.alarm-advice a').nth(index).click();
    expect(await page.locator(':target').getAttribute('id')).toBe(id);
    await page.waitForLoadState();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  }
  expect(problems).toEqual([]);
});
