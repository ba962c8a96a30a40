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
const flat = (text: string) => text.replace(/\s+/g, ' ').trim();
const texts = async (selector: string) => (await page.locator(selector).allInnerTexts()).map(flat);

function alarmOf(change: Partial<AlarmView>): AlarmView {
  return {
    id: 'member-silent:r1',
    kind: 'member-silent',
    severity: 'critical',
    sinceMs: Date.now() - 65_000,
    zone: 'east',
    member: 'r1',
    pad: 'p1',
    text: 'r1 went silent on p1',
    mend: 'Look where it stands.',
    ...change,
  };
}

describe('shows', () => {
  test('who is on a pad and who waits in which order, and every robot; nothing of the protocol', async () => {
    await show(fakeSwarm({ robots: 6 }));
    const occupant = await textOf(card('p1').locator('.occupant'));
    expect(occupant.replace(/2:\d\d/, '2:xx')).toMatchInlineSnapshot(`"r1 charges 61 % for 2:xx"`);
    const queue = await texts('.queue tbody tr');
    expect(queue.map((text) => text.replace(/\d:\d\d (\d+:\d\d)$/, '... $1'))).toEqual([
      'r2 12 % ... 3:00',
      'r3 18 % ... 6:00',
      'r4 24 % ... 9:00',
      'r5 30 % ... 12:00',
    ]);
    expect((await textOf(row('r3'))).replace(/2:\d\d/, '2:xx')).toMatchInlineSnapshot(
      `"r3 waits 18 % 2nd for p1 2:xx 6:00"`,
    );
    expect(await textOf(row('r1'))).toMatchInlineSnapshot(`"r1 charges on p1 61 %"`);
    await until('the title of this view', async () => /^Swarm.*orchard/.test(await page.title()));
    const all = await page.locator('main').innerText();
    expect(all.match(/epoch|fence|beat|frames per|zone/i)).toBeNull();
    await page.locator('a[href="#protocol"]').click();
    await page.locator('.tokens tbody tr').waitFor();
    expect(await texts('.zones tbody tr')).toEqual(['east r6 1 h 00 7 7 of 7']);
    expect(await texts('.tokens tbody tr')).toMatchInlineSnapshot(`
      [
        "p1 7.12 r1 r1 r2, r3, r4, r5 its controller",
      ]
    `);
  });

  test('what is urgent above the pads, with what to do; the rest below the robots', async () => {
    await show(fakeSwarm({ robots: 2 }));
    expect(await textOf(page.locator('.summary'))).toMatchInlineSnapshot(
      `"2 robots, 1 pad. No alarms."`,
    );
    expect(await page.locator('.alarms').count()).toBe(0);
    const warning = alarmOf({ id: 'b', severity: 'warning', text: 'its clock drifts', pad: null });
    const many = Array.from({ length: 12 }, (_, i) => alarmOf({ id: `a${i}`, text: `alarm ${i}` }));
    hub.emit({ alarms: [...many, warning] });
    await page.locator('.alarm').first().waitFor();
    expect(await textOf(page.locator('.summary'))).toMatchInlineSnapshot(
      `"2 robots, 1 pad. 12 alarms, 1 warning below."`,
    );
    const first = await textOf(page.locator('.alarm').first());
    expect(first.replace(/1:\d\d/, '1:xx')).toMatchInlineSnapshot(
      `"Alarm: alarm 0 Look where it stands. 1:xx since <time> r1p1"`,
    );
    expect(await textOf(page.locator('.alarm-text').last())).toMatchInlineSnapshot(
      `"Warning: its clock drifts"`,
    );
    const topOf = async (selector: string) =>
      (await page.locator(selector).first().boundingBox())!.y;
    const order = ['[data-severity=critical]', '.pads', '.robots', '[data-severity=warning]'];
    const tops = await Promise.all(order.map(topOf));
    expect(tops).toEqual([...tops].sort((a, b) => a - b));
    // Folded, until somebody wants all.
    expect(await page.locator('.alarm').count()).toBe(6);
    const fold = page.locator('.alarms').getByRole('button');
    expect(await textOf(fold)).toMatchInlineSnapshot(`"Show all 12"`);
    await fold.click();
    expect(await page.locator('.alarm').count()).toBe(13);
    expect(await textOf(fold)).toMatchInlineSnapshot(`"Show the first 5"`);
    await fold.click();
    expect(await page.locator('.alarm').count()).toBe(6);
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
    expect(silent.replace(/2:\d\d/, '2:xx')).toMatchInlineSnapshot(`"silent for 2:xx"`);
    expect(await textOf(card('p1'))).toMatchInlineSnapshot(
      `"p1 r1 silent, and may still stand here Nobody waits."`,
    );
    expect(await textOf(row('r2').locator('.mark.warn'))).toMatchInlineSnapshot(`"old news"`);
    expect(await row('r2').getAttribute('data-silent')).toBe('yes');
    expect(await textOf(row('r3'))).toMatchInlineSnapshot(
      `"r3 not heard yet not known not measured"`,
    );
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
      .getByText(/^r2 .*p1$/)
      .waitFor({ state: 'attached' });
    expect(await map.locator('.map-way').count()).toBe(1);
    expect(await textOf(map.locator('p.muted'))).toMatchInlineSnapshot(
      `"Not on the map, since they tell no place: 1"`,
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

    await page.getByLabel('Find').fill('r1999');
    await found(1);
    expect(await ids()).toEqual(['r1999']);
    await page.getByLabel('Find').fill('nobody');
    await found(0);
    await page.getByLabel('Find').fill('');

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
    `"Nothing is known of constructor. It may have been taken out of the swarm."`,
  );
  await page.keyboard.press('Escape');
});
