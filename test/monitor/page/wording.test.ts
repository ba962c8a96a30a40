/** The text of the monitor's page. Layout, input and accessibility are tested in a browser. */

import { describe, expect, test, vi } from 'vitest';
import type { RobotView, SwarmView } from '../../../monitor/view/view.ts';
import type { CommandAnswer } from '../../../monitor/view/wire.ts';
import { buildModel } from '../../../sim/report/build-model.ts';
import { brokenInput } from '../../sim/report/sample.ts';
import { crowdedAround, emptyTimeline } from '../../support/fake-history.ts';
import { fakeSwarm } from '../../support/fake-swarm.ts';
import { alarmOf, chargeHistory, pastDay } from './sample.ts';
import { NOW_MS, openMonitor, runPage } from './text-page.ts';

const swarmOf = (robots: number, pads = 1): SwarmView => fakeSwarm({ robots, pads, nowMs: NOW_MS });

describe('the swarm view shows', () => {
  test("each pad's occupant and queue, every robot, and the tokens", async () => {
    const page = await openMonitor(swarmOf(3));
    expect(page.title()).toMatchInlineSnapshot(`"Swarm · orchard · Roost"`);
    expect(page.text('.summary')).toMatchInlineSnapshot(`"3 robots, 1 pad. No alarms."`);
    expect(page.text('.occupant')).toMatchInlineSnapshot(`"r1 Charging 61 % admitted at <time>"`);
    expect(page.texts('.robots tr')).toMatchInlineSnapshot(`
      [
        "Robot Status Battery Queue Queued for ETA Roost version",
        "r1 Charging at p1 61 %",
        "r2 Waiting 12 % 1st for p1 3 min 20 s 3 min",
        "r3 Waiting 18 % 2nd for p1 2 min 37 s 6 min",
      ]
    `);
    await page.goTo('#protocol');
    expect([page.text('.zones tbody'), page.text('.tokens tbody')]).toMatchInlineSnapshot(`
      [
        "east r3 60 min 7 4 of 4",
        "p1 7.12 r1 r1 r2, r3 controller",
      ]
    `);
  });

  test('each cause with its consequences, and the number of omitted alarms', async () => {
    const sinceMs = NOW_MS;
    const cause = alarmOf({ sinceMs, effects: ['r2 is waiting for p1'] });
    const consequences = Array.from({ length: 6 }, (_, i) =>
      alarmOf({
        id: `c${i}`,
        text: `consequence ${i}`,
        mend: 'Charge it.',
        causedBy: cause.id,
        severity: i === 0 ? 'critical' : 'warning',
      }),
    );
    const warnings = ['w1', 'w2'].map((id) => alarmOf({ id, sinceMs, severity: 'warning' }));
    const alarms = [cause, ...consequences, ...warnings];
    const page = await openMonitor({ ...swarmOf(2), alarms, omittedAlarms: 3 });
    expect(page.text('.alarm')).toMatchInlineSnapshot(
      `"Alarm: r1 went offline on p1 r2 is waiting for p1 consequence 0. Charge it. Help for member-offline consequence 1 Help for member-offline consequence 2 Help for member-offline consequence 3 Help for member-offline 2 more consequences consequence 4 Help for member-offline consequence 5 Help for member-offline What to do: Check where it is. Help for member-offline Since <time> r1 p1"`,
    );
    expect([page.text('.summary'), page.text('.alarms .muted')]).toMatchInlineSnapshot(`
      [
        "2 robots, 1 pad. 1 alarm, 2 warnings.",
        "3 more alarms not listed",
      ]
    `);
  });

  test('waiting robots before any wait has ended, and lost events', async () => {
    const view = swarmOf(3);
    const waiting = { robots: 2, sinceMs: NOW_MS - 12.5 * 60_000 };
    const figures = { ...view.figures, entries: 0, waitP50Ms: null, waitP99Ms: null, waiting };
    const page = await openMonitor({ ...view, figures });
    expect(page.text('[aria-labelledby="figures-title"]')).toMatchInlineSnapshot(
      `"Last 10 minutes Charges started 0 Median wait no data 99th percentile wait no data Waiting now 2 robots, longest 12 min"`,
    );
    await page.show({ ...view, hub: { ...view.hub, startedAtMs: NOW_MS - 60_000, lost: 12 } });
    expect([page.text('[id="figures-title"]'), page.text('.lost-messages')]).toMatchInlineSnapshot(`
      [
        "Since the monitor started at <time>",
        "The monitor has missed 12 events since it started, so its statistics and history may be incomplete.",
      ]
    `);
  });

  test('robots on standby, working in a queue or unknown, and a pad without a controller', async () => {
    const view = swarmOf(5);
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
    const page = await openMonitor({ ...view, robots, pads });
    expect(page.texts('.robots tbody tr')).toMatchInlineSnapshot(`
      [
        "r1 Standby at p1 61 %",
        "r2 Working 12 % 1st for p1 3 min 20 s 3 min",
        "r3 No data Last report: Waiting 18 %",
        "r4 Unknown: gateway offline Last report: Waiting 24 %",
        "r5 Offline Last report: Waiting 30 %",
      ]
    `);
    expect(page.texts('.queue tbody tr')).toMatchInlineSnapshot(`
      [
        "r2 Working 12 % 3 min 20 s 3 min",
        "r3 Unknown 18 % 2 min 37 s unknown",
        "r4 Unknown 24 % 1 min 54 s unknown",
        "r5 Offline 30 % 1 min 11 s unknown",
      ]
    `);
    expect(page.texts('.pad').at(-1)).toMatchInlineSnapshot(`"p2 Free The queue is empty."`);
  });

  test('offline, stale and unheard robots, and one that may still be on a pad', async () => {
    const view = swarmOf(3);
    const { r1, r2, r3 } = view.robots;
    const unknown = { phase: null, battery: null, heardAtMs: null, online: null } as const;
    const robots = {
      r1: { ...r1!, online: false, onlineSinceMs: NOW_MS - 130_000 },
      r2: { ...r2!, stale: true },
      r3: { ...r3!, ...unknown, wait: null },
    };
    const p1 = { ...view.pads.p1!, occupant: null, lost: ['r1'], queue: [] };
    const page = await openMonitor({ ...view, robots, pads: { p1 } });
    expect(page.texts('.robots tbody tr')).toMatchInlineSnapshot(`
      [
        "r1 Offline for 2 min 10 s Last report: Charging at p1 61 %",
        "r2 Stale data Last report: Waiting 12 % 1st for p1 3 min 20 s 3 min",
        "r3 No data yet Unknown unknown",
      ]
    `);
    expect(page.text('.pad')).toMatchInlineSnapshot(
      `"p1 r1 Not reporting, may be blocking the pad The queue is empty."`,
    );
    expect(page.texts('.robots [data-silent="yes"] th a')).toEqual(['r1', 'r2']);
    expect([
      page.texts('.robots .mark.bad'),
      page.texts('.robots .mark.warn'),
    ]).toMatchInlineSnapshot(`
      [
        [
          "Offline for 2 min 10 s",
        ],
        [
          "Stale data",
        ],
      ]
    `);
  });

  test('a robot on an offline pad as docked, unless it measures a current', async () => {
    const view = swarmOf(1);
    const withCurrent = (charging: boolean | null): SwarmView => ({
      ...view,
      pads: { p1: { ...view.pads.p1!, online: false } },
      robots: { r1: { ...view.robots.r1!, charging } },
    });
    const page = await openMonitor(withCurrent(null));
    expect(page.text('.robots .phase')).toMatchInlineSnapshot(`"Docked"`);
    await page.show(withCurrent(true));
    expect(page.text('.robots .phase')).toMatchInlineSnapshot(`"Charging"`);
  });

  test('notices for robots without a position, no pads, and an unknown member', async () => {
    const view = swarmOf(2);
    const pads = { p1: { ...view.pads.p1!, at: [4, 2] } } as const;
    const page = await openMonitor({ ...view, pads });
    expect(page.text('[aria-labelledby="map-title"] p.muted')).toMatchInlineSnapshot(
      `"1 robot not shown on the map"`,
    );
    await page.show({ ...view, pads: {} });
    // The list of pads is updated once a second.
    await vi.advanceTimersByTimeAsync(1000);
    await page.goTo('#swarm/r9');
    expect(page.texts('.notice')).toMatchInlineSnapshot(`
      [
        "No pads.",
        "Unknown member r9. It may have been removed from the swarm.",
      ]
    `);
  });
});

describe('the live status reports', () => {
  test('a lost monitor and its return', async () => {
    const page = await openMonitor(swarmOf(2));
    expect(page.text('.live-banner')).toBe('');
    await page.goTo('#swarm/r1');
    await page.disconnect();
    const selectors = ['.live', '.live-banner', '.not-live', '.summary'];
    expect([page.title(), ...selectors.map(page.text)]).toMatchInlineSnapshot(`
      [
        "(!) Monitor unreachable · orchard · Roost",
        "Not live",
        "Not live since <time>: the connection to the monitor was lost. Robots and pads show their last known state. Charging does not depend on the monitor. No updates for 2 s",
        "Not live since <time>. This is the last known state.",
        "2 robots, 1 pad.",
      ]
    `);
    await page.show(swarmOf(2));
    expect(page.text('.live-banner')).toMatchInlineSnapshot(`"Live again."`);
  });

  test("a lost monitor on a hub, with what the hub's failure would mean", async () => {
    const view = swarmOf(2);
    const outageEffect = 'If the hub p1 is off, no charge can start at p1.';
    const page = await openMonitor({ ...view, hub: { ...view.hub, outageEffect } });
    await page.disconnect();
    expect(page.text('.live-banner')).toContain(`state. ${outageEffect} No updates`);
  });

  test('a lost broker first, and earlier alarms as outdated', async () => {
    const alarms = [
      alarmOf({}),
      alarmOf({ id: 'broker-down', kind: 'broker-down', text: 'No broker' }),
    ];
    const broker = { up: false, sinceMs: NOW_MS - 86_400_000, reason: 'connection refused' };
    const page = await openMonitor({ ...swarmOf(2), broker, alarms });
    expect([
      page.title(),
      page.text('.live-banner p'),
      page.text('.alarms h2'),
      ...page.texts('.alarm-text'),
    ]).toMatchInlineSnapshot(`
      [
        "(!) Broker unreachable · orchard · Roost",
        "Not live since 1 Jan, <time>: the monitor is not connected to the broker. Robots and pads show their last known state.",
        "Last known alarms",
        "Alarm: No broker",
        "Alarm: r1 went offline on p1",
      ]
    `);
  });
});

describe('the commands of a panel', () => {
  const ACCEPTED: CommandAnswer = { schemaVersion: 1, ok: true, error: null };

  test('explain what is needed to enable them, and show an error', async () => {
    const answer = () => ({ ...ACCEPTED, ok: false, error: 'r2 is full' });
    const page = await openMonitor(swarmOf(2), { answer });
    await page.goTo('#swarm/r2');
    expect([
      ...page.texts('.bar-tools .quiet'),
      page.text('.commands summary'),
    ]).toMatchInlineSnapshot(`
      [
        "Read-only",
        "Theme: auto",
        "Enter a token to send commands",
      ]
    `);
    await page.goTo('#token=t');
    expect(page.text('.bar-tools .quiet')).toMatchInlineSnapshot(`"Token set"`);
    await page.goTo('#swarm/r2');
    await page.fire('[data-verb="park"]', 'click');
    await page.fire('.confirm', 'submit');
    expect(page.text('.outcome')).toMatchInlineSnapshot(`"Error: r2 is full"`);
    await page.show(swarmOf(2), false);
    expect(page.text('.commands .muted')).toMatchInlineSnapshot(
      `"Read-only. Start the monitor with --tokens FILE to enable commands."`,
    );
  });

  test.each<[what: string, id: string, verb: string, change: object]>([
    ['holding a robot', 'r2', 'hold', {}],
    ['releasing a pad', 'p1', 'release', {}],
    ['waking a robot', 'p1', 'charge', { occupant: null }],
    ['stopping the wake', 'p1', 'release', { occupant: null, waking: true }],
    ['dismissing a pad', 'p1', 'looked', { online: false, onlineSinceMs: null }],
    ['acknowledging a robot', 'r2', 'looked', { online: false, onlineSinceMs: null }],
  ])('explain and confirm %s', async (_what, id, verb, change) => {
    const view = swarmOf(2);
    Object.assign(view.robots[id] ?? view.pads[id]!, change);
    const page = await openMonitor(view, { answer: () => ACCEPTED });
    await page.goTo('#token=t');
    await page.goTo(`#swarm/${id}`);
    await page.fire(`[data-verb="${verb}"]`, 'click');
    const shown = ['.panel .marks', '.panel .occupant', '.confirm'].map(page.text);
    await page.fire('.confirm', 'submit');
    expect([...shown, page.text('.outcome')].filter(Boolean)).toMatchSnapshot();
  });
});

describe("a robot's panel", () => {
  const times = { runSeconds: 11_280, chargeSeconds: 7920 };
  const estimated = { gauge: 'voltage', gaugeFrom: 'body', estimatedChargeSeconds: 5700 } as const;
  const stated = { gauge: 'voltage', gaugeFrom: 'file', statedChargeSeconds: 7200 } as const;

  async function panelOf(robot: Partial<RobotView>) {
    const view = swarmOf(2);
    Object.assign(view.robots.r1!, robot);
    const page = await openMonitor(view);
    await page.goTo('#swarm/r1');
    return page;
  }

  test.each<[string, Partial<RobotView>]>([
    ['a new robot', {}],
    ['release 0.5.0', times],
    [
      'a fuel gauge',
      {
        ...times,
        batteryFacts: { ...estimated, gauge: 'fuel', gaugeFrom: 'learned', fullPercent: 88 },
      },
    ],
    ['an estimated time', { ...times, batteryFacts: estimated }],
    ['a stated time', { ...times, batteryFacts: stated }],
    ['both times', { batteryFacts: { ...estimated, ...stated } }],
  ])('separates stated from learned values for %s', async (_, robot) => {
    expect((await panelOf(robot)).text('.battery-facts')).toMatchSnapshot();
  });

  test.each([
    [1_050_000, 'in about 17 min'],
    [-1000, 'unknown'],
  ])('shows a charge that ends in %i ms as "%s"', async (inMs, text) => {
    const page = await panelOf({ chargeEndsAtMs: NOW_MS + inMs });
    expect(page.text('.panel')).toContain(`Charge ends ${text}`);
  });

  test.each<[Partial<RobotView>, boolean]>([
    [times, true],
    [{ ...times, online: false }, false],
    [{ batteryFacts: stated }, false],
  ])('with %j offers to forget: %s', async (robot, isOffered) => {
    const page = await panelOf(robot);
    await page.fire('.commands input', 'input', { value: 'a'.repeat(48) });
    await page.fire('.commands form', 'submit');
    expect(page.texts('[data-verb="relearn"]').length > 0).toBe(isOffered);
  });
});

describe('the history', () => {
  test('of a member lists its charges and battery levels', async () => {
    const view = swarmOf(2, 2);
    const hub = { ...view.hub, historySinceMs: NOW_MS - 2 * 86_400_000 };
    const page = await openMonitor({ ...view, hub }, { history: chargeHistory(NOW_MS) });
    expect(page.texts('.pad .charge-count')).toMatchInlineSnapshot(`
      [
        "Charges in the last 24 h: 300 completed, 2 interrupted, 1 with unknown result",
        "Charges in the last 24 h: 0 completed, 0 interrupted",
      ]
    `);
    await page.goTo('#swarm/p1');
    expect(page.texts('.logbook li').slice(0, 3)).toMatchInlineSnapshot(`
      [
        "Now, for 30 min on hold (by <b>eve</b>)",
        "<time> charged from 20 to 44 % in 25 min r1",
        "<time> r1 got no charge r1 Help for no-charge",
      ]
    `);
    const more = '.member-history button';
    expect(page.texts(more).at(-1)).toMatchInlineSnapshot(`"Show 2 more"`);
    await page.fire(more, 'click', { index: -1 });
    expect(page.text('.member-history .muted')).toMatchInlineSnapshot(
      `"Only the newest 10 are listed."`,
    );
    await page.fire(more, 'click', { index: 2 });
    expect(page.text('.member-history .charge-count')).toMatchInlineSnapshot(
      `"Charges since 31 Dec, <time>: 300 completed, 2 interrupted, 1 with unknown result"`,
    );
    await page.goTo('#swarm/r1');
    expect(page.text('figcaption')).toMatchInlineSnapshot(
      `"Battery level, plotted between 20 % and 90 %. The line is broken where nothing was recorded."`,
    );
  });

  test('view lists commands and alarms', async () => {
    const page = await openMonitor(swarmOf(2), { history: pastDay(NOW_MS) });
    await page.goTo('#history');
    expect(page.texts('.history-table tr')).toMatchInlineSnapshot(`
      [
        "Time User Command Target Reason Result",
        "<time> alice release p1 r1 hangs <b>there</b> refused: p1 is free",
        "Started Duration Severity Message Source Timeline",
        "<time> 2 min critical nobody leads zone east Help for no-leader east Show on the timeline: nobody leads zone east",
      ]
    `);
  });

  test.each([
    ['#swarm/r1', '.member-history .muted'],
    ['#history', '.notice[role="status"]'],
    ['#charts', '[role="alert"]'],
    ['#timeline', '[role="alert"]'],
  ])('in %s reports a failed request', async (hash, selector) => {
    const page = await openMonitor(swarmOf(2));
    await page.goTo(hash);
    expect(page.text(selector)).toMatchSnapshot();
  });
});

describe('the charts', () => {
  const SERIES: Readonly<Record<string, object>> = {
    battery: { r1: [20], r2: [30] },
    wait: { p50: [90_000], p99: [240_000] },
    'frames-per-entry': { framesPerEntry: [9.4] },
    'radio-share': { request: [0.2], token: [0.3], beat: [0.5] },
  };

  test('name their series, and explain the spread of many robots', async () => {
    const history = ({ pathname, searchParams }: URL) =>
      pathname.endsWith('/series')
        ? { atMs: [NOW_MS], series: SERIES[searchParams.get('name')!] }
        : undefined;
    const page = await openMonitor(swarmOf(150), { history });
    await page.goTo('#charts');
    await page.fire('[aria-expanded="false"]', 'click');
    expect(page.texts('.ch-card h2')).toMatchInlineSnapshot(`
      [
        "Batteries",
        "Wait times",
        "Frames per admission",
        "Radio usage",
      ]
    `);
    expect(page.texts('.ch-card tbody th')).toMatchInlineSnapshot(`
      [
        "highest",
        "median",
        "lowest",
        "99th percentile",
        "median",
        "frames",
        "Requests",
        "Token",
        "Heartbeats",
      ]
    `);
    expect(page.text('.ch-note')).toMatchInlineSnapshot(
      `"Lowest, median and highest of 100 robots, sampled evenly from 150."`,
    );
    await page.fire('.ch-picker input', 'input', { value: 'nobody' });
    await page.fire('.ch-picker', 'submit');
    expect(page.text('.ch-picker .tl-problem')).toMatchInlineSnapshot(`"Unknown robot nobody"`);
  });

  test('report a range without data', async () => {
    const history = ({ pathname }: URL) =>
      pathname.endsWith('/series') ? { atMs: [], series: {} } : undefined;
    const page = await openMonitor(swarmOf(2), { history });
    await page.goTo('#charts');
    expect(page.text('.ch-empty')).toMatchInlineSnapshot(`"No data in this range."`);
    expect(page.texts('.ch-figures')).toEqual([]);
  });
});

describe('the protocol timeline', () => {
  const range = (minutes: number) => `#events?from=${NOW_MS - minutes * 60_000}&to=${NOW_MS}`;

  test('reports an empty or truncated range, and a failure after earlier data', async () => {
    let answer: (url: URL) => unknown = () => undefined;
    const page = await openMonitor(swarmOf(2), { history: (url) => answer(url) });
    answer = (url) => ({ ...emptyTimeline(url), truncated: true });
    await page.goTo(range(10));
    expect(page.text('.tl-note[role="status"]')).toMatchInlineSnapshot(
      `"Some records are not shown. Select a shorter range.Nothing was recorded in this range."`,
    );
    answer = () => undefined;
    await page.goTo(range(20));
    expect(page.text('[role="alert"]')).toMatchInlineSnapshot(
      `"Failed to load the history: no such history. The timeline shows earlier data. Retry"`,
    );
  });

  test('explains the summary of too many frames', async () => {
    const history = (url: URL) =>
      url.pathname.endsWith('/around')
        ? crowdedAround(url)
        : url.pathname.endsWith('/timeline')
          ? emptyTimeline(url)
          : undefined;
    const page = await openMonitor(swarmOf(2), { history });
    await page.goTo(`#events?at=${NOW_MS}&window=50000`);
    expect(page.text('.v-many')).toMatchInlineSnapshot(
      `"Too many frames to draw individually. Blue bars count sent frames and red bars count lost frames. Zoom in for details."`,
    );
  });

  test('of a report explains that a simulator event has no causes', async () => {
    const model = JSON.stringify(buildModel(brokenInput()).model);
    const page = await runPage('monitor/viewer/report.tsx', {}, { model });
    expect(page.text('.v-facts')).toMatchInlineSnapshot(
      `"This is a simulator event, which no member can observe. Select a member's event to see its possible causes and effects."`,
    );
  });
});

test('the swarm view and the panels show display names instead of IDs', async () => {
  const view = swarmOf(2);
  const page = await openMonitor(view);
  const robots = {
    r1: { ...view.robots.r1!, name: '<b>Rosie' },
    r2: { ...view.robots.r2!, name: 'Max' },
  };
  await page.show({ ...view, robots, pads: { p1: { ...view.pads.p1!, name: 'Hall' } } });
  expect(page.text('.robots')).toContain('<b>Rosie Charging at Hall');
  expect(page.text('main')).not.toMatch(/\b[rp]\d\b/);
  await page.goTo('#swarm/r2');
  expect(page.text('.panel h2')).toBe('Robot Max');
});
