/** The battery history and the charges in pad cards and panels, in Chromium. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ChargesAnswer, HistoryCharge } from '../../../../monitor/view/charges.ts';
import {
  axeFindings,
  chromiumForFile,
  type OpenedPage,
  openPage,
  picture,
  textOf,
} from '../../../support/browser.ts';
import { type FakeHub, openFakeHub } from '../../../support/fake-hub.ts';
import { fakeSwarm } from '../../../support/fake-swarm.ts';

const MINUTE_MS = 60_000;
const nowMs = Date.now();
const browser = chromiumForFile();
let hub: FakeHub;
let opened: OpenedPage;

const charge = (index: number, change: Partial<HistoryCharge> = {}): HistoryCharge => ({
  ...{ pad: 'p1', robot: 'r1', batteryBefore: 20, batteryAfter: 90 },
  fromMs: nowMs - (index + 1) * 30 * MINUTE_MS,
  untilMs: nowMs - (index * 30 + 5) * MINUTE_MS,
  ...{ outcome: 'completed', reason: 'done', ...change },
});

function history({ pathname, searchParams }: URL): unknown {
  if (pathname.endsWith('/series')) {
    const atMs = [50, 49, 48, 10, 9].map((minutes) => nowMs - minutes * MINUTE_MS);
    return { schemaVersion: 1, name: 'battery', atMs, series: { r1: [40, 30, 20, 85, 90] } };
  }
  return {
    schemaVersion: 1,
    fromMs: Number(searchParams.get('from')),
    toMs: Number(searchParams.get('to')),
    pads: { p1: { completed: 300, interrupted: 2, unknown: 1, ongoing: 1 } },
    charges: [
      charge(0, { outcome: 'ongoing', reason: null, untilMs: null, batteryAfter: 61 }),
      charge(1, { outcome: 'interrupted', reason: 'offline', batteryAfter: 44 }),
      charge(2, { outcome: 'interrupted', reason: 'no-charge', batteryAfter: 20 }),
      charge(3, { outcome: 'unknown', reason: null, batteryAfter: null }),
      ...[4, 5, 6, 7, 8, 9].map((index) => charge(index)),
    ],
    truncated: true,
  } satisfies ChargesAnswer;
}

beforeAll(async () => {
  const view = fakeSwarm({ robots: 2, pads: 2 });
  const historySinceMs = nowMs - 48 * 60 * MINUTE_MS;
  hub = await openFakeHub({ view: { ...view, hub: { ...view.hub, historySinceMs } }, history });
  opened = await openPage(browser(), hub.url, { width: 390 });
}, 60_000);
afterAll(async () => {
  await opened.close();
  await hub.close();
  expect(opened.problems).toEqual([]);
});

async function openPanel(id: string) {
  await opened.page.evaluate(`location.hash = '#swarm/${id}'`);
  const panel = opened.page.getByRole('dialog', { name: id });
  await panel.locator('.charges').waitFor();
  return panel;
}

const withoutTimes = (text: string) => text.replace(/(\d+ \w+, )?<time>/, '<time>');

test('each pad card counts its own charges', async () => {
  const counts = opened.page.locator('.pad .charge-count');
  expect([await textOf(counts.nth(0)), await textOf(counts.nth(1))]).toMatchInlineSnapshot(`
    [
      "Charges in the last 24 h: 300 completed, 2 interrupted, 1 with unknown result",
      "Charges in the last 24 h: 0 completed, 0 interrupted",
    ]
  `);
});

test("a pad's panel lists its charges, and claims no more time than the history covers", async () => {
  const panel = await openPanel('p1');
  expect(hub.asked.some(({ searchParams }) => searchParams.get('pad') === 'p1')).toBe(true);
  const rows = await panel.locator('.charges li').all();
  const texts = await Promise.all(rows.slice(0, 5).map(textOf));
  expect(texts.map(withoutTimes)).toMatchInlineSnapshot(`
    [
      "<time> r1 20 → 61 % In progress",
      "<time> r1 20 → 44 % 25 min Interrupted: the robot went offline",
      "<time> r1 20 → 20 % 25 min Interrupted: the robot's battery gained no charge",
      "<time> r1 20 → ? % 25 min Unknown: the monitor missed the end",
      "<time> r1 20 → 90 % 25 min Completed",
    ]
  `);
  await panel.getByRole('button', { name: 'Show 2 more' }).click();
  await panel.getByText('Only the newest 10 are listed.').waitFor();
  await panel.getByRole('button', { name: '7 d' }).click();
  await panel.getByText(/^Charges since/).waitFor();
});

test("a robot's panel draws its battery, and marks gaps in the data", async () => {
  const panel = await openPanel('r1');
  expect(await textOf(panel.locator('figcaption'))).toMatchInlineSnapshot(
    `"Battery level, plotted between 20 % and 90 %. Dotted lines bridge gaps in the data."`,
  );
  const commands = async (name: string) =>
    (await panel.locator(name).getAttribute('d'))!.replace(/[^ML]/g, '');
  expect([await commands('.battery-line'), await commands('.battery-gaps')]).toEqual([
    'MLLML',
    'ML',
  ]);
  await picture(opened.page, 'robot-history', false);
  expect(await axeFindings(opened.page)).toEqual([]);
});

test('without a history, no pad claims zero charges, and a panel gives the reason', async () => {
  const view = fakeSwarm({ robots: 2 });
  const none = { ...view.hub, historyBytes: null, historySinceMs: null };
  const bare = await openFakeHub({ view: { ...view, hub: none }, history: () => undefined });
  onTestFinished(() => bare.close());
  const { page, close } = await openPage(browser(), `${bare.url}#swarm/r1`);
  onTestFinished(close);
  await page.getByText('Not available: there is no such history.').waitFor();
  expect(await page.locator('.charge-count, .battery-chart').count()).toBe(0);
});
