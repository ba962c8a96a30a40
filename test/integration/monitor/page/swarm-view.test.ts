/** The swarm view in Chromium: shows what the hub tells, and changes with it. One page sees one swarm after the other. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { waitText } from '../../../../monitor/view/format.ts';
import type { AlarmView, PadView, SwarmView } from '../../../../monitor/view/view.ts';
import { chromiumForFile, type OpenedPage, openPage, textOf } from '../../../support/browser.ts';
import { type FakeHub, openFakeHub } from '../../../support/fake-hub.ts';
import { fakeRobot, fakeSwarm } from '../../../support/fake-swarm.ts';
import { until } from '../../../support/until.ts';

const browser = chromiumForFile();
let hub: FakeHub;
let opened: OpenedPage;
let page: Page;

beforeAll(async () => {
  hub = await openFakeHub({ view: fakeSwarm({ robots: 1 }) });
  opened = await openPage(browser(), hub.url);
  page = opened.page;
}, 60_000);
afterAll(async () => {
  await opened.close();
  await hub.close();
  // Nothing may have gone wrong unnoticed: no exception, nothing that the Content-Security-Policy refused.
  expect(opened.problems).toEqual([]);
});
// What somebody has chosen in one swarm is not for the next.
beforeEach(async () => {
  await page.evaluate("location.hash = '#protocol'");
  hub.show(fakeSwarm({ robots: 1, swarm: 'another' }));
  await page.locator('.summary').waitFor({ state: 'detached' });
  await isNamed('another');
});

const isNamed = (swarm: string) =>
  page.locator('.brand-swarm').getByText(swarm, { exact: true }).waitFor();

async function show(view: SwarmView): Promise<void> {
  hub.show(view);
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
const DURATION = /\d min( \d\d s)?/;
const flat = (text: string) => text.replace(/\s+/g, ' ').trim();
const texts = async (selector: string) => (await page.locator(selector).allInnerTexts()).map(flat);

function alarmOf(change: Partial<AlarmView>): AlarmView {
  return {
    id: 'member-silent:r1',
    kind: 'member-silent',
    code: 'member-offline',
    severity: 'critical',
    sinceMs: Date.now() - 65_000,
    zone: 'east',
    member: 'r1',
    pad: 'p1',
    text: 'r1 went offline on p1',
    mend: 'Check where it is.',
    ...change,
  };
}

describe('shows', () => {
  test('who is on a pad and who waits in which order, and every robot; nothing of the protocol', async () => {
    await show(fakeSwarm({ robots: 6 }));
    const occupant = await textOf(card('p1').locator('.occupant'));
    expect(occupant.replace(/\d+ \w+, /, '')).toMatchInlineSnapshot(
      `"r1 Charging 61 % admitted at <time>"`,
    );
    const queue = await texts('.queue tbody tr');
    expect(queue.map((text) => text.replace(/% .* (\d+ min)$/, '% ... $1'))).toEqual([
      'r2 12 % ... 3 min',
      'r3 18 % ... 6 min',
      'r4 24 % ... 9 min',
      'r5 30 % ... 12 min',
    ]);
    expect((await textOf(row('r3'))).replace(DURATION, '<duration>')).toMatchInlineSnapshot(
      `"r3 Waiting 18 % 2nd for p1 <duration> 6 min"`,
    );
    expect(await textOf(row('r1'))).toMatchInlineSnapshot(`"r1 Charging at p1 61 %"`);
    await until('the title of this view', async () => /^Swarm.*orchard/.test(await page.title()));
    const all = await page.locator('main').innerText();
    expect(all.match(/epoch|fence|beat|frames per|zone/i)).toBeNull();
    await page.locator('a[href="#protocol"]').click();
    await page.locator('.tokens tbody tr').waitFor();
    expect(await texts('.zones tbody tr')).toEqual(['east r6 1 h 00 min 7 7 of 7']);
    expect(await texts('.tokens tbody tr')).toMatchInlineSnapshot(`
      [
        "p1 7.12 r1 r1 r2, r3, r4, r5 controller",
      ]
    `);
  });

  test('causes above the pads, each with its consequences beneath it, and in the tab title', async () => {
    await show(fakeSwarm({ robots: 2 }));
    expect(await textOf(page.locator('.summary'))).toMatchInlineSnapshot(
      `"2 robots, 1 pad. No alarms."`,
    );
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
    hub.emit({ alarms: [cause, ...consequences, ...warnings], omittedAlarms: 3 });
    const first = page.locator('.alarm').first();
    expect(await textOf(first)).toMatchInlineSnapshot(
      `"Alarm: r1 went offline on p1 r2 is waiting for p1 consequence 0. Charge it. consequence 1 consequence 2 consequence 3 2 more consequences What to do: Check where it is. Since <time> r1p1"`,
    );
    expect(await textOf(page.locator('.summary'))).toMatchInlineSnapshot(
      `"2 robots, 1 pad. 1 alarm, 7 warnings."`,
    );
    expect(await textOf(page.locator('.alarms > .muted'))).toMatchInlineSnapshot(
      `"3 more alarms not listed"`,
    );
    expect(await page.title()).toBe(`(8) ${cause.text} · orchard · Roost`);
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
    hub.emit({ alarms: [] });
    await first.waitFor({ state: 'detached' });
    expect(await page.title()).toBe('Swarm · orchard · Roost');
  });

  test('robots that wait although no wait has ended, and lost events', async () => {
    const view = fakeSwarm({ robots: 3 });
    const waiting = { robots: 2, sinceMs: Date.now() - 12.5 * 60_000 };
    const figures = { ...view.figures, entries: 0, waitP50Ms: null, waitP99Ms: null, waiting };
    await show({ ...view, figures });
    const statistics = page.locator('[aria-labelledby="figures-title"]');
    expect(await textOf(statistics)).toMatchInlineSnapshot(
      `"Last 10 minutes Charges started 0 Median wait no data 99th percentile wait no data Waiting now 2 robots, longest 12 min"`,
    );
    hub.emit({ hub: { ...view.hub, startedAtMs: Date.now() - 60_000, lost: 12 } });
    expect(await textOf(statistics.locator('.lost-messages'))).toMatchInlineSnapshot(
      `"The monitor has missed 12 events since it started, so its statistics and history may be incomplete."`,
    );
    expect(await textOf(statistics.locator('h2'))).toMatchInlineSnapshot(
      `"Since the monitor started at <time>"`,
    );
  });

  test('robots on standby, at work in a queue, or of unknown status; a pad without a controller', async () => {
    const view = fakeSwarm({ robots: 5 });
    const { r1, r2, r3, r4, r5 } = view.robots;
    const unheard = { online: null, onlineSinceMs: null, heardAtMs: null };
    const robots = {
      r1: { ...r1!, standby: true },
      r2: { ...r2!, working: true },
      r3: { ...r3!, ...unheard, stale: true, unknown: 'no-data', wait: null },
      r4: { ...r4!, online: false, onlineSinceMs: null, unknown: 'gateway' },
      r5: { ...r5!, online: false, onlineSinceMs: null },
    } as const;
    const p2 = { ...view.pads.p1!, ...unheard, id: 'p2', occupant: null, queue: [] };
    const pads = { ...view.pads, p2: { ...p2, guard: 'robots', contact: null } } as const;
    await show({ ...view, robots, pads });
    const rows = (selector: string) =>
      texts(selector).then((all) => all.map((text) => text.replace(DURATION, '<duration>')));
    expect(await rows('.robots tbody tr')).toMatchInlineSnapshot(`
      [
        "r1 Standby at p1 61 %",
        "r2 Working 12 % 1st for p1 <duration> 3 min",
        "r3 No data Last report: Waiting 18 %",
        "r4 Unknown: gateway offline Last report: Waiting 24 %",
        "r5 Offline Last report: Waiting 30 %",
      ]
    `);
    expect(await rows('.queue tbody tr')).toMatchInlineSnapshot(`
      [
        "r2 Working 12 % <duration> 3 min",
        "r3 Unknown 18 % <duration> unknown",
        "r4 Unknown 24 % <duration> unknown",
        "r5 Offline 30 % <duration> unknown",
      ]
    `);
    expect(await texts('.pad:last-child > :not(.charge-count)')).toMatchInlineSnapshot(`
      [
        "p2",
        "Free",
        "The queue is empty.",
      ]
    `);
  });

  test('what is not known as such; who is silent, who may still stand on a pad, and old news', async () => {
    const view = fakeSwarm({ robots: 3 });
    const { r1, r2, r3 } = view.robots;
    const unknown = { phase: null, battery: null, heardAtMs: null, online: null } as const;
    const robots = {
      r1: { ...r1!, online: false, onlineSinceMs: Date.now() - 130_000 },
      r2: { ...r2!, stale: true },
      r3: { ...r3!, ...unknown, wait: null },
    };
    const p1 = { ...view.pads.p1!, occupant: null, lost: ['r1'], queue: [] };
    await show({ ...view, robots, pads: { p1 } });
    const silent = await textOf(row('r1').locator('.mark.bad'));
    expect(silent.replace(DURATION, '<duration>')).toMatchInlineSnapshot(
      `"Offline for <duration>"`,
    );
    expect((await texts('.pad > :not(.charge-count)')).join(' ')).toMatchInlineSnapshot(
      `"p1 r1 Not reporting, may still be on the pad The queue is empty."`,
    );
    expect(await textOf(row('r2').locator('.mark.warn'))).toMatchInlineSnapshot(`"Stale data"`);
    expect(await row('r2').getAttribute('data-silent')).toBe('yes');
    expect(await textOf(row('r3'))).toMatchInlineSnapshot(`"r3 No data yet Unknown unknown"`);
  });

  test('a robot on an offline pad as docked, unless it measures a current', async () => {
    const view = fakeSwarm({ robots: 1 });
    const pads = { p1: { ...view.pads.p1!, online: false } };
    await show({ ...view, pads, robots: { r1: { ...view.robots.r1!, charging: null } } });
    expect(await textOf(row('r1').locator('.phase'))).toBe('Docked');
    hub.emit({ robots: { r1: { ...view.robots.r1!, charging: true } } });
    await row('r1').getByText('Charging').waitFor();
  });

  test('a map, where the places of pads or robots are known', async () => {
    const view = fakeSwarm({ robots: 3 });
    await show(view);
    expect(await page.locator('.map').count()).toBe(0);
    const { r2 } = view.robots;
    hub.emit({
      pads: { p1: { ...view.pads.p1!, at: [4, 2] } },
      robots: { r2: { ...r2!, phase: 'approaching', pad: 'p1', wait: null, at: [9, 5] } },
    });
    const map = page.getByRole('region', { name: 'Map' });
    await map
      .getByRole('listitem')
      .getByText(/^r2: .*p1$/)
      .waitFor({ state: 'attached' });
    expect(await map.locator('.map-way').count()).toBe(1);
    expect(await textOf(map.locator('p.muted'))).toMatchInlineSnapshot(
      `"1 robot not shown on the map"`,
    );
  });
});

describe('changes', () => {
  test('a battery, the robot on the pad and its queue; robots and pads that come and go', async () => {
    await show(fakeSwarm({ robots: 6 }));
    const { r1, r2 } = hub.view.robots;
    const p1 = hub.view.pads.p1!;
    const next: PadView = {
      ...p1,
      occupant: { robot: 'r2', sinceMs: Date.now(), fence: [7, 13] },
      queue: p1.queue.slice(1).map((wait, at) => ({ ...wait, place: at + 1 })),
    };
    hub.emit({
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

    hub.emit({ robots: { r2: null, r10: fakeRobot('r10', 'east', 4, Date.now()) } });
    await row('r10').waitFor();
    await row('r2').waitFor({ state: 'detached' });
    hub.emit({ pads: { p1: null } });
    await card('p1').waitFor({ state: 'detached' });
    expect(await textOf(page.locator('.ground .notice'))).toMatchInlineSnapshot(`"No pads."`);
  });

  test('why a robot waits: in its row, in the queue, and with the fix in its panel', async () => {
    await show(fakeSwarm({ robots: 6 }));
    const { r2, r3, r6 } = hub.view.robots;
    const waiting = { pad: 'p1', reason: 'pad-starting', position: 1, secondsLeft: 23 };
    const markup = '<img src=x>';
    hub.emit({
      robots: {
        r2: { ...r2!, waiting },
        r3: { ...r3!, waiting: { ...waiting, reason: markup } },
        r6: { ...r6!, wait: null, waiting: { ...waiting, reason: 'queue', position: 7 } },
      },
    });
    const { label, hint } = waitText(waiting);
    await card('p1').getByText(label).waitFor();
    expect(await textOf(row('r2').locator('.mark'))).toBe(label);
    expect(await textOf(row('r3').locator('.mark'))).toBe(markup);
    expect(await textOf(row('r6'))).toMatch(/\b7\D+p1$/);
    await page.evaluate("location.hash = '#swarm/r2'");
    await page.getByRole('dialog').getByText(hint!).waitFor();
  });

  test('after a delta that got lost the page asks anew and shows what is so', async () => {
    await show(fakeSwarm({ robots: 3 }));
    hub.loseOne();
    hub.emit({ robots: { r3: { ...hub.view.robots.r3!, battery: 3 } } });
    hub.emit({ robots: { r2: { ...hub.view.robots.r2!, battery: 4 } } });
    await row('r3').getByText('3 %', { exact: true }).waitFor();
    await row('r2').getByText('4 %', { exact: true }).waitFor();
    await page.locator('.live[data-up="yes"]').waitFor();
  });
});

describe('a large swarm', () => {
  const large = (): SwarmView => fakeSwarm({ robots: 2000, pads: 120, zones: 40 });

  test('is turned page by page, sorted, searched, and cut by zone and phase', async () => {
    await show(large());
    const ids = () => texts('.robots tbody th a');
    const found = (count: number) =>
      page.locator('.robots caption', { hasText: new RegExp(`^${count}\\D+2000\\b`) }).waitFor();
    expect((await ids()).length).toBe(50);
    expect((await ids())[1]).toBe('r2');

    const pages = page.getByRole('navigation', { name: 'Pages of robots' }).first();
    await pages.getByRole('button', { name: 'Next' }).click();
    await pages.getByText(/^51\D+100\D+2000/).waitFor();
    expect((await ids())[0]).toBe('r51');

    const battery = page.getByRole('columnheader', { name: 'Battery' }).last();
    await battery.getByRole('button').click();
    expect(await battery.getAttribute('aria-sort')).toBe('ascending');
    await pages.getByText(/^1\D+50\D+2000/).waitFor();
    const levels = async () =>
      (await texts('.robots tbody .battery')).map((text) => Number.parseInt(text, 10));
    expect(await levels()).toEqual([...(await levels())].sort((a, b) => a - b));
    await battery.getByRole('button').click();
    expect(await battery.getAttribute('aria-sort')).toBe('descending');
    expect(await page.locator('th[aria-sort]').count()).toBe(1);
    expect((await levels())[0]).toBe(95);

    await page.getByLabel('Search').fill('r1999');
    await found(1);
    expect(await ids()).toEqual(['r1999']);
    await page.getByLabel('Search').fill('nobody');
    await found(0);
    await page.getByLabel('Search').fill('');

    await page.getByLabel('Zone', { exact: true }).selectOption('west');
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

  test('touches nothing on the page for robots that are not shown', async () => {
    await show(large());
    await page.evaluate(`
      window.seen = 0;
      window.watcher = new MutationObserver((all) => { window.seen += all.filter(({ target }) =>
        !(target.parentElement ?? target).closest('.number')).length; });
      watcher.observe(document.querySelector('main'), { subtree: true, childList: true, characterData: true, attributes: true });
    `);
    for (let i = 1500; i < 1600; i += 1) {
      const id = `r${i}`;
      hub.emit({ robots: { [id]: { ...hub.view.robots[id]!, fault: 'a fault', battery: 7 } } });
    }
    // The one that is shown comes last: when it is there, all others have been taken.
    hub.emit({ robots: { r2: { ...hub.view.robots.r2!, fault: 'seen' } } });
    await row('r2').locator('.mark.bad', { hasText: 'seen' }).waitFor();
    const seen = Number(await page.evaluate('watcher.disconnect(), window.seen'));
    expect(seen).toBeGreaterThan(0);
    expect(seen).toBeLessThan(20);
  });
});

test('hostile names are text and no markup; one that nobody has shows a panel that says so', async () => {
  const name = '<img src=x onerror="window.broken=1"><script>window.broken=1</script>';
  const view = fakeSwarm({ robots: 1, swarm: name });
  const nowMs = Date.now();
  const robots = {
    [name]: { ...fakeRobot(name, name, 0, nowMs), fault: name, phase: name },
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
  expect(await textOf(page.getByRole('dialog').locator('.notice'))).toMatchInlineSnapshot(
    `"Unknown member constructor. It may have been removed from the swarm."`,
  );
  await page.keyboard.press('Escape');
});
