/** The swarm view in Chromium. Its wording is tested in test/monitor/page/wording.test.ts. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { waitText } from '../../../../monitor/view/format.ts';
import { outageOf } from '../../../../monitor/view/outage.ts';
import type { PadView, SwarmView } from '../../../../monitor/view/view.ts';
import { receivedWord } from '../../../../src/runtime/received.ts';
import { alarmOf } from '../../../monitor/page/sample.ts';
import {
  chromiumForFile,
  dataOf,
  type OpenedPage,
  openPage,
  picture,
  textOf,
} from '../../../support/browser.ts';
import { type FakeMonitor, openFakeMonitor } from '../../../support/fake-monitor.ts';
import { fakeRobot, fakeSwarm } from '../../../support/fake-swarm.ts';
import { until } from '../../../support/until.ts';

const browser = chromiumForFile();
let monitor: FakeMonitor;
let opened: OpenedPage;
let page: Page;

beforeAll(async () => {
  monitor = await openFakeMonitor({ view: fakeSwarm({ robots: 1 }) });
  opened = await openPage(browser(), monitor.url);
  page = opened.page;
}, 180_000);
afterAll(async () => {
  await opened.close();
  await monitor.close();
  // Nothing may have gone wrong unnoticed: no exception, nothing that the Content-Security-Policy refused.
  expect(opened.problems).toEqual([]);
});
// What somebody has chosen in one swarm is not for the next.
beforeEach(async () => {
  await page.evaluate("location.hash = '#protocol'");
  monitor.show(fakeSwarm({ robots: 1, swarm: 'another' }));
  await page.locator('.summary').waitFor({ state: 'detached' });
  await isNamed('another');
});

const isNamed = (swarm: string) =>
  page.locator('.brand-swarm').getByText(swarm, { exact: true }).waitFor();

async function show(view: SwarmView): Promise<void> {
  monitor.show(view);
  await isNamed(view.swarm);
  await page.evaluate("location.hash = '#swarm'");
  await page.locator('.summary').waitFor();
}

const card = (id: string) =>
  page.locator('.pad').filter({ has: page.getByRole('heading', { name: id, exact: true }) });
const row = (id: string) =>
  page
    .locator('.robots tbody tr')
    .filter({ has: page.getByRole('link', { name: id, exact: true }) })
    .first();
const flat = (text: string) => text.replace(/\s+/g, ' ').trim();
const texts = async (selector: string) => (await page.locator(selector).allInnerTexts()).map(flat);

describe('the view shows', () => {
  test("each pad's occupant and queue, and every robot, but no protocol details", async () => {
    await show(fakeSwarm({ robots: 6 }));
    expect(await dataOf(card('p1').locator('.occupant'))).toMatch(/^r1 61\b/);
    const queue = await texts('.queue tbody tr');
    expect(queue.map((text) => text.replace(/% .* (\d+ min)$/, '% ... $1'))).toEqual([
      'r2 12 % ... 3 min',
      'r3 18 % ... 6 min',
      'r4 24 % ... 9 min',
      'r5 30 % ... 12 min',
    ]);
    expect(await dataOf(row('r3'))).toMatch(/^r3 18 2 p1 .*6$/);
    expect(await dataOf(row('r1'))).toBe('r1 p1 61');
    await until('the title of this view', async () => (await page.title()).includes('orchard'));
    const all = await page.locator('main').innerText();
    expect(all.match(/epoch|fence|beat|frames per|zone/i)).toBeNull();
    await page.locator('a[href="#protocol"]').click();
    await page.locator('.tokens tbody tr').waitFor();
    expect(await dataOf(page.locator('.zones tbody tr'))).toBe('r6 60 7 7 7');
    expect(await dataOf(page.locator('.tokens tbody tr'))).toBe('p1 7 12 r1 r1 r2 r3 r4 r5');
  });

  test('that no robot can charge, in the headline and in the tab title', async () => {
    const view = fakeSwarm({ robots: 1, pads: 2 });
    const held = (id: string): PadView => ({ ...view.pads[id]!, service: 'held', occupant: null });
    const closed = { ...view, pads: { p1: held('p1'), p2: held('p2') } };
    await show(closed);
    const outage = outageOf(closed)!;
    expect(await textOf(page.locator('.summary'))).toBe(`${outage}. 1 robot, 2 pads.`);
    await until('the outage in the title', async () => (await page.title()).includes(outage));
    await picture(page, 'no-pad-in-service');
  });

  test('causes above the pads, each with its consequences beneath it, and in the tab title', async () => {
    await show(fakeSwarm({ robots: 2 }));
    const calmTitle = await page.title();
    expect(await dataOf(page.locator('.summary'))).toBe('2 1');
    expect(await page.locator('.alarms').count()).toBe(0);
    const cause = alarmOf({ effects: ['r2 is waiting for p1'] });
    const consequences = Array.from({ length: 6 }, (_, i) =>
      alarmOf({
        ...{ id: `c${i}`, text: `consequence ${i}`, mend: 'Charge it.', causedBy: cause.id },
        severity: i === 0 ? 'critical' : 'warning',
      }),
    );
    const warnings = Array.from({ length: 7 }, (_, i) =>
      alarmOf({ id: `w${i}`, severity: 'warning', text: `warning ${i}` }),
    );
    monitor.emit({ alarms: [cause, ...consequences, ...warnings], omittedAlarms: 3 });
    const first = page.locator('.alarm').first();
    // Five consequences are visible, and two are collapsed.
    expect(await dataOf(first)).toBe('r1 p1 r2 p1 0 1 2 3 2 r1');
    expect(await dataOf(page.locator('.summary'))).toBe('2 1 1 7');
    expect(await dataOf(page.locator('.alarms > .muted'))).toBe('3');
    await expect
      .poll(() => page.title(), { timeout: 10_000 })
      .toBe(`(8) ${cause.text} · orchard · Roost`);
    const topOf = async (selector: string) =>
      (await page.locator(selector).first().boundingBox())!.y;
    const order = ['.alarm-text', '.consequences', '[data-severity=warning]', '.pads', '.robots'];
    const tops = await Promise.all(order.map(topOf));
    expect(tops).toEqual([...tops].sort((a, b) => a - b));

    await first.locator('summary').click();
    await first.getByText('consequence 5').waitFor();
    expect(await page.locator('.alarm').count()).toBe(5);
    await page.locator('.alarms').getByRole('button').click();
    expect(await page.locator('.alarm').count()).toBe(8);
    monitor.emit({ alarms: [] });
    await first.waitFor({ state: 'detached' });
    await expect.poll(() => page.title(), { timeout: 10_000 }).toBe(calmTitle);
  });

  test('a map, where the places of pads or robots are known', async () => {
    const view = fakeSwarm({ robots: 3 });
    await show(view);
    expect(await page.locator('.map').count()).toBe(0);
    const { r2 } = view.robots;
    monitor.emit({
      pads: { p1: { ...view.pads.p1!, at: [4, 2] } },
      robots: { r2: { ...r2!, phase: 'approaching', pad: 'p1', wait: null, at: [9, 5] } },
    });
    const map = page.locator('[aria-labelledby="map-title"]');
    await map
      .getByRole('listitem')
      .getByText(/^r2: .*p1$/)
      .waitFor({ state: 'attached' });
    expect(await map.locator('.map-way').count()).toBe(1);
    expect(await dataOf(map.locator('p.muted'))).toBe('1');
  });
});

describe('the view updates', () => {
  test('batteries, occupants and queues, and members that are added or removed', async () => {
    await show(fakeSwarm({ robots: 6 }));
    const { r1, r2 } = monitor.view.robots;
    const p1 = monitor.view.pads.p1!;
    const next: PadView = {
      ...p1,
      occupant: { robot: 'r2', sinceMs: Date.now(), fence: [7, 13] },
      queue: p1.queue.slice(1).map((wait, at) => ({ ...wait, place: at + 1 })),
    };
    monitor.emit({
      pads: { p1: next },
      robots: {
        r1: { ...r1!, phase: 'leaving', pad: null, battery: 90 },
        r2: { ...r2!, phase: 'approaching', pad: 'p1', wait: null },
      },
    });
    await card('p1').locator('.occupant-name', { hasText: 'r2' }).waitFor();
    expect(await texts('.queue tbody th')).toEqual(['r3', 'r4', 'r5']);
    expect(await card('p1').locator('.occupant .phase').getAttribute('data-phase')).toBe(
      'approaching',
    );
    expect(await row('r1').locator('.phase').getAttribute('data-phase')).toBe('leaving');
    expect(await textOf(row('r1').locator('.battery'))).toBe('90 %');

    monitor.emit({ robots: { r2: null, r10: fakeRobot('r10', 'east', 4, Date.now()) } });
    await row('r10').waitFor();
    await row('r2').waitFor({ state: 'detached' });
    monitor.emit({ pads: { p1: null } });
    await card('p1').waitFor({ state: 'detached' });
    await page.locator('.ground .notice').waitFor();
  });

  test('why a robot waits: in its row, in the queue, and with the fix in its panel', async () => {
    await show(fakeSwarm({ robots: 6 }));
    const { r2, r3 } = monitor.view.robots;
    const waiting = { pad: 'p1', reason: 'pad-starting', position: 1, secondsLeft: 23 };
    const markup = '<img src=x>';
    monitor.emit({
      robots: {
        r2: { ...r2!, waiting },
        r3: { ...r3!, waiting: { ...waiting, reason: markup } },
      },
    });
    const { label, hint } = waitText(waiting);
    await card('p1').getByText(label).waitFor();
    expect(await textOf(row('r2').locator('.mark'))).toBe(label);
    expect(await textOf(row('r3').locator('.mark'))).toBe(markup);
    await page.evaluate("location.hash = '#swarm/r2'");
    await page.getByRole('dialog').getByText(hint!).waitFor();
  });

  test('everything by reconnecting after a lost delta', async () => {
    await show(fakeSwarm({ robots: 3 }));
    monitor.loseOne();
    monitor.emit({ robots: { r3: { ...monitor.view.robots.r3!, battery: 3 } } });
    monitor.emit({ robots: { r2: { ...monitor.view.robots.r2!, battery: 4 } } });
    await row('r3').getByText('3 %', { exact: true }).waitFor();
    await row('r2').getByText('4 %', { exact: true }).waitFor();
    await page.locator('.live[data-up="yes"]').waitFor();
  });
});

describe('a large swarm', () => {
  const large = (): SwarmView => fakeSwarm({ robots: 2000, pads: 120, zones: 40 });

  test('can be paged, sorted, searched, and filtered by zone and phase', async () => {
    await show(large());
    const ids = () => texts('.robots tbody th a');
    const found = (count: number) =>
      page.locator('.robots caption', { hasText: new RegExp(`^${count}\\D+2,000\\b`) }).waitFor();
    expect((await ids()).length).toBe(50);
    expect((await ids())[1]).toBe('r2');

    const pages = page.locator('[aria-labelledby="robots-title"] .pager').first();
    await pages.getByRole('button').last().click();
    await pages.getByText(/^51\D+100\D+2,000/).waitFor();
    expect((await ids())[0]).toBe('r51');

    const battery = page.locator('.robots thead th').nth(3);
    await battery.getByRole('button').click();
    expect(await battery.getAttribute('aria-sort')).toBe('ascending');
    await pages.getByText(/^1\D+50\D+2,000/).waitFor();
    const levels = async () =>
      (await texts('.robots tbody .battery')).map((text) => Number.parseInt(text, 10));
    expect(await levels()).toEqual([...(await levels())].sort((a, b) => a - b));
    await battery.getByRole('button').click();
    expect(await battery.getAttribute('aria-sort')).toBe('descending');
    expect(await page.locator('th[aria-sort]').count()).toBe(1);
    expect((await levels())[0]).toBe(95);

    await page.locator('.filter-bar input').fill('r1999');
    await found(1);
    expect(await ids()).toEqual(['r1999']);
    await page.locator('.filter-bar input').fill('nobody');
    await found(0);
    await page.locator('.filter-bar input').fill('');

    await page.locator('.filter-bar select').selectOption('west');
    await found(50);
    expect(await page.locator('.pad').count()).toBe(3);
    const charging = page.locator('.phase-counts [data-phase="charging"]');
    expect(await textOf(charging.locator('.number'))).toBe('3');
    await charging.click();
    await found(3);
    expect(await charging.getAttribute('aria-pressed')).toBe('true');
    await charging.click();
    await found(50);
  });

  test('causes no DOM changes for robots that are not shown', async ({ onTestFinished }) => {
    // The page would take a stall of three seconds for a lost connection, and redraw every row.
    await page.evaluate(`{
      const [wallNow, wallMs, monoMs] = [Date.now, Date.now(), performance.now()];
      window.resumeClocks = () => { Date.now = wallNow; delete performance.now; };
      [Date.now, performance.now] = [() => wallMs, () => monoMs];
    }`);
    onTestFinished(() => page.evaluate<void>('resumeClocks()'));
    // The monitor's pulses set the page's time too, which changes the durations on it.
    const monitorClock = vi.spyOn(Date, 'now').mockReturnValue(Date.now());
    onTestFinished(() => monitorClock.mockRestore());
    await show(large());
    await page.evaluate(`
      window.seen = 0;
      window.watcher = new MutationObserver((all) => { window.seen += all.filter(({ target }) =>
        !(target.parentElement ?? target).closest('.number')).length; });
      watcher.observe(document.querySelector('main'), { subtree: true, childList: true, characterData: true, attributes: true });
    `);
    for (let i = 1500; i < 1600; i += 1) {
      const id = `r${i}`;
      monitor.emit({
        robots: { [id]: { ...monitor.view.robots[id]!, fault: 'a fault', battery: 7 } },
      });
    }
    // The one that is shown comes last: when it is there, all others have been taken.
    monitor.emit({ robots: { r2: { ...monitor.view.robots.r2!, fault: 'seen' } } });
    await row('r2').locator('.mark.bad', { hasText: 'seen' }).waitFor();
    const seen = Number(await page.evaluate('watcher.disconnect(), window.seen'));
    expect(seen).toBeGreaterThan(0);
    expect(seen).toBeLessThan(20);
  });
});

test('names with markup are shown as text, and an unknown name gets a notice', async () => {
  const name = '<img src=x onerror="window.broken=1"><script>window.broken=1</script>';
  const view = fakeSwarm({ robots: 1, swarm: name });
  const nowMs = Date.now();
  const robots = {
    [name]: { ...fakeRobot(name, name, 0, nowMs), fault: name, phase: receivedWord(name) },
    // In brackets it is a name like others.
    ['__proto__']: fakeRobot('__proto__', 'east', 1, nowMs),
  };
  const pads = { [name]: { ...view.pads.p1!, id: name, zone: name, leader: name } };
  const zones = { [name]: { ...view.zones.east!, id: name, leader: name } };
  const alarms = [alarmOf({ text: name, mend: name, member: name, pad: name })];
  await show({ ...view, robots, pads, zones, alarms });
  await page.locator('.alarm').waitFor();
  expect(await page.locator('img, script:not([src]), main script').count()).toBe(0);
  expect(await page.evaluate('window.broken')).toBeUndefined();

  await page.locator('.robots tbody th a', { hasText: '<img src=x' }).click();
  const titled = (title: string) =>
    page.getByRole('dialog').getByRole('heading', { name: title }).waitFor();
  await titled(name);
  expect(await page.evaluate('window.broken')).toBeUndefined();
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: '__proto__' }).click();
  await titled('__proto__');
  await page.evaluate("location.hash = '#swarm/constructor'");
  expect(await textOf(page.getByRole('dialog').locator('.notice'))).toContain('constructor');
  await page.keyboard.press('Escape');
});
