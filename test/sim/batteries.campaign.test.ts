/** Days with random batteries, gauges and chargers (docs/run/batteries.md). */
import { expect, test } from 'vitest';
import { type Battery, GAUGES } from '../../sim/world/battery-kinds.ts';
import { sumOutcomes } from '../../sim/world/outcomes.ts';
import { batteryDay, HOUR_MS, PACK } from './battery-day.ts';

const DAY = { robots: 3, pads: 2, forMs: 24 * HOUR_MS, faults: ['batteries'] } as const;
/** A voltage gauge that knows its battery's curve, and so cannot cause a false `ready` by itself. */
const TRUE_CURVE: Battery = Object.fromEntries(
  ['emptyVolts', 'fullVolts', 'chargerVolts', 'liftVolts', 'sagVolts', 'peakVolts', 'settling'].map(
    (key) => [key, undefined],
  ),
);
const RESTARTS = ['r1', 'r2', 'r3'].map((member, index) => {
  const atMs = 12 * HOUR_MS + 1000 * index;
  return { do: 'crash', atMs, member, forMs: 60_000, torn: false } as const;
});

test.each([
  ['without restarts', 1, { battery: TRUE_CURVE }, 0],
  ['with a nightly restart', 41, { battery: TRUE_CURVE, script: RESTARTS }, 0],
  ['with rough voltage formulas', 1, {}, 0.002],
])('20 days %s charge every robot', (_, first, own, falseShare) => {
  const parts = { ...DAY, ...own };
  const days = Array.from({ length: 20 }, (_, day) => batteryDay({ ...parts, seed: first + day }));
  const total = sumOutcomes(days.map(({ outcomes }) => outcomes));
  expect(total.ranEmpty).toBe(0);
  expect(total.falseReady / total.chargesCompleted).toBeLessThanOrEqual(falseShare);
  expect(total.dockings / total.chargesCompleted).toBeLessThanOrEqual(1.1);
  expect(total.falseAlarms / total.chargesCompleted).toBeLessThanOrEqual(0.01);
});

test.each([
  ['a request is withdrawn after the occupant has made room', [1017]],
  ['a coarse gauge hides what a job has used', [1042, 1098, 1115, 1133, 1174]],
  ['noise looks like a fast charge', [1078, 1093, 1179]],
  ['a worn battery is charged without a reading', [1092]],
  ['a charger pauses just below the limit', [2074]],
  ['a voltage sags before its offset is known', [2084]],
  ['the first step of a coarse gauge looks like an offset', [2313]],
  ['a reading meets the need and then falls back on the pad', [2732]],
  ['the first step of a coarse gauge looks like a fast charge', [20082, 20091, 20189]],
  ['a coarse gauge crosses one boundary twice', [3002]],
])('a day on which %s', (_, seeds) => {
  for (const seed of seeds) {
    const { outcomes } = batteryDay({ ...DAY, battery: TRUE_CURVE, seed });
    expect(outcomes, `seed ${seed}`).toMatchObject({ ranEmpty: 0, falseReady: 0, falseAlarms: 0 });
  }
});

test.each([
  ['a lift that settles slowly looks like a fast charge', [64, 152, 191]],
  ['a charger slows down without a sensor', [208, 221, 298]],
  ['short charges follow each other near the limit', [102, 219]],
])('a robot with a random voltage gauge keeps working if %s', (_, seeds) => {
  for (const seed of seeds) {
    const { outcomes } = batteryDay({
      ...DAY,
      robots: 1,
      pads: 1,
      battery: { gauge: 'voltage' },
      seed,
    });
    expect(outcomes.ranEmpty, `seed ${seed}`).toBe(0);
    // Jobs come every half hour.
    expect(outcomes.dockings, `seed ${seed}`).toBeLessThanOrEqual(48);
  }
});

const WORN = (['li-ion', 'lifepo4', 'lead-acid'] as const).flatMap((chemistry) =>
  [65, 77].flatMap((fullAt) => [true, false].map((sensor) => ({ chemistry, fullAt, sensor }))),
);

test.each(WORN)(
  'a $chemistry battery with a voltage gauge works between charges to $fullAt percent (sensor: $sensor)',
  (kind) => {
    const battery = { ...PACK, rest: 0.2, gauge: 'voltage', ...kind } as const;
    const { outcomes, all } = batteryDay({ battery, forMs: 24 * HOUR_MS });
    const afterNoon = (what: string) =>
      all(what).flatMap(({ minute, percent }) => (minute > 12 * 60 ? [percent] : []));
    expect(afterNoon('dock').length).toBeGreaterThan(1);
    expect(Math.max(...afterNoon('dock'))).toBeLessThan(kind.fullAt - 5);
    expect(Math.min(...afterNoon('leave'))).toBeGreaterThan(kind.fullAt - 5);
    expect([outcomes.ranEmpty, afterNoon('alarm no-charge')]).toEqual([0, []]);
  },
);

test('a lift that looks like a fast charge causes no series of short visits', () => {
  const { outcomes } = batteryDay({ ...DAY, forMs: 2 * HOUR_MS, battery: TRUE_CURVE, seed: 57 });
  expect(outcomes.chargesInterrupted).toBeLessThanOrEqual(4);
});

test.each([1098, 610095])('a believed first charge causes no false signal (seed %d)', (seed) => {
  const { outcomes } = batteryDay({ ...DAY, forMs: HOUR_MS, seed });
  expect(outcomes).toMatchObject({ falseReady: 0, falseAlarms: 0 });
});

test('a stalled robot makes room for a critical one, whose noisy gauge raises one alarm', () => {
  const { outcomes, alarms } = batteryDay({ ...DAY, seed: 2519, battery: { fullAt: 79 } });
  expect(outcomes.ranEmpty).toBe(0);
  expect(alarms.filter((code) => code === 'battery-critical').length).toBeLessThanOrEqual(2);
});

test('a robot does not wait until it is critical while another pad is free', () => {
  expect(batteryDay({ ...DAY, seed: 2043, guard: 'robots' }).alarms).not.toContain(
    'battery-critical',
  );
});

test('a dead charger is detected with every gauge', () => {
  const gauges: Battery[] = [...GAUGES.map((gauge) => ({ gauge })), { gauge: 'stepped', step: 25 }];
  const minutesUntilAlarm = (battery: Battery, goodCharges: number, seed: number): number => {
    let dockings = 0;
    const { all } = batteryDay({ battery, seed, forMs: 14 * HOUR_MS }, (swarm) => ({
      onDock() {
        if (dockings++ === goodCharges) swarm.setChargerDefect(0, 'dead');
      },
      onEvent(_, event) {
        if (event.event === 'alarm' && event.code === 'no-charge') swarm.setChargerDefect(0, null);
      },
    }));
    return all('alarm no-charge')[0]!.minute - all('dock')[goodCharges]!.minute;
  };
  const rows = gauges.map((kind) => {
    const cells = [true, false].flatMap((sensor) =>
      [0, 2].map((goodCharges) => {
        const battery = { ...PACK, rest: 0.3, ...kind, sensor };
        const times = [1, 2, 3].map((seed) => minutesUntilAlarm(battery, goodCharges, seed));
        return Math.ceil(Math.max(...times));
      }),
    );
    return [...Object.values(kind), ...cells].join(' ');
  });
  // docs/reference/capacity.md summarizes these figures.
  expect(rows).toMatchInlineSnapshot(`
    [
      "smooth 2 3 21 6",
      "stepped 2 2 93 46",
      "voltage 2 4 53 45",
      "noisy 2 4 79 34",
      "intermittent 2 3 21 6",
      "stepped 25 2 2 213 183",
    ]
  `);
});
