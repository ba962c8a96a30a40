/** The charging rules with realistic batteries, gauges and chargers, judged by the true charge. */
import { describe, expect, test } from 'vitest';
import { BATTERY_PRESETS, type Battery, GAUGES } from '../../sim/world/battery-kinds.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Swarm } from '../../sim/world/swarm.ts';
import { sampled } from '../support/campaign.ts';
import { batteryDay, HOUR_MS, LEVELS, MINUTE_MS, PACK } from './battery-day.ts';

const JOBS = { jobMs: 20 * MINUTE_MS, idleMs: 10 * MINUTE_MS, reports: true, needPercent: 85 };
const IDLE = { jobMs: 0, idleMs: MINUTE_MS, reports: true };
const KINDS = GAUGES.flatMap((gauge) => [true, false].map((sensor) => ({ gauge, sensor })));
const bodyOf = (swarm: Swarm) => robotBodyOf(swarm.robots[0]!)!;

sampled(describe).each(KINDS)('a $gauge gauge (current sensor: $sensor)', (kind) => {
  test('needs one docking per charge after the first, and raises no alarm', () => {
    const { all, alarms } = batteryDay({ battery: { ...PACK, ...kind }, forMs: 16 * HOUR_MS });
    const levels = all('leave').map(({ percent }) => percent);
    expect(levels.length).toBeGreaterThan(3);
    expect(Math.min(...levels.slice(1))).toBeGreaterThanOrEqual(80);
    expect(alarms).toEqual([]);
  });

  test.each(['slowing', 'pausing'] as const)('sends no false ready on a %s charger', (charger) => {
    const { outcomes, all } = batteryDay({ battery: { ...PACK, ...kind, charger }, jobs: JOBS });
    expect(all('ready').length).toBeGreaterThan(1);
    expect(outcomes).toMatchObject({ falseReady: 0, falseAlarms: 0, ranEmpty: 0 });
  });
});

test('a charger that is weaker than the robot is named, and the pad is not blamed', () => {
  const script = [{ do: 'weak-charger', atMs: 0, pad: 'p1', forMs: 6 * HOUR_MS }] as const;
  const { alarms } = batteryDay({ battery: { ...PACK, rest: 0.5, sensor: true }, script });
  expect(alarms[0]).toBe('charger-weak');
  expect(alarms).not.toContain('no-charge');
});

test('robots move from a dead pad to a working one', () => {
  const script = [{ do: 'dead-charger', atMs: 0, pad: 'p1', forMs: null }] as const;
  const battery: Battery = { ...PACK, gauge: 'stepped' };
  const { outcomes } = batteryDay({ battery, script, robots: 2, pads: 2 });
  expect(outcomes).toMatchObject({ ranEmpty: 0, falseAlarms: 0 });
  expect(outcomes.chargesCompleted).toBeGreaterThan(4);
});

test('a worn battery gets ready at its limit, and the shortfall is reported once', () => {
  const { all, alarms } = batteryDay({ battery: { ...PACK, fullAt: 75 }, jobs: JOBS });
  expect(Math.min(...all('ready').map(({ percent }) => percent))).toBeGreaterThan(70);
  expect(all('ready').length).toBeGreaterThan(2);
  expect(alarms).toEqual(['battery-worn']);
});

test('a busy TurtleBot 4 runs empty on its way to the pad unless its cut-off is set', () => {
  const parts = {
    battery: BATTERY_PRESETS.turtlebot4,
    bodies: { workMs: HOUR_MS, chargeMs: HOUR_MS, driveMs: 4 * MINUTE_MS, restShare: 0, differ: 0 },
    jobs: { jobMs: HOUR_MS, idleMs: 0, reports: true },
  };
  const ranEmpty = (charging: object) =>
    batteryDay({ ...parts, charging: { ...LEVELS, ...charging } }).outcomes.ranEmpty;
  expect(ranEmpty({})).toBeGreaterThan(0);
  expect(ranEmpty({ emptyAt: 12 })).toBe(0);
});

test.each([
  [true, 100],
  [false, 80],
])('with standbyPower: %s, an idle robot reaches %i percent', (standbyPower, highest) => {
  const levels: number[] = [];
  const charging = { ...LEVELS, chargeTo: 80, standbyPower };
  const { all, alarms } = batteryDay(
    { battery: { ...PACK, rest: 0.3, sensor: true }, jobs: IDLE, charging },
    (swarm) => ({
      onReport(_, { place }) {
        if (place === 'docked') levels.push(bodyOf(swarm).batteryPercent!);
      },
    }),
  );
  const onStandby = levels.slice(levels.indexOf(80));
  expect(Math.max(...onStandby)).toBe(highest);
  expect(Math.min(...onStandby)).toBeGreaterThanOrEqual(74);
  expect([all('dock').length, alarms]).toEqual([1, []]);
});

test('an idle robot does not top up with topUpBelow: 0', () => {
  const parts = { battery: { ...PACK, rest: 0.7 }, jobs: IDLE };
  const firstDock = (charging: object) =>
    batteryDay({ ...parts, charging: { ...LEVELS, ...charging } }).all('dock')[0]!.percent;
  expect(firstDock({})).toBeGreaterThan(40);
  expect(firstDock({ topUpBelow: 0 })).toBeLessThanOrEqual(35);
});

test('a robot that starts on the pad with a critical battery stays until it is charged', () => {
  const script = [{ do: 'crash', atMs: 1000, member: 'r1', forMs: 60_000, torn: false }] as const;
  const { all } = batteryDay({ battery: PACK, script, forMs: 3 * HOUR_MS }, (swarm) => {
    swarm.schedule.after(30_000, () => {
      bodyOf(swarm).carryAway(2);
      bodyOf(swarm).putOnPad(0);
    });
  });
  expect(all('leave').map(({ percent }) => percent)).toEqual([90]);
});

describe('a restart', () => {
  const battery: Battery = { ...PACK, chemistry: 'lifepo4', gauge: 'voltage' };
  const shortChargesAfter = (event: 'crash' | 'lose-disk'): number => {
    const script = [{ do: event, atMs: 8 * HOUR_MS, member: 'r1', forMs: 60_000, torn: false }];
    const { all } = batteryDay({ battery, script, robots: 1, forMs: 16 * HOUR_MS });
    return all('leave').filter(({ minute, percent }) => minute > 8 * 60 + 2 && percent < 85).length;
  };

  test('keeps what the robot has learned about its gauge', () => {
    expect(shortChargesAfter('crash')).toBe(0);
  });

  test('without the disk costs one short charge', () => {
    expect(shortChargesAfter('lose-disk')).toBe(1);
  });
});

test('the outcomes count a false ready and a false alarm', () => {
  const { outcomes } = batteryDay({ battery: PACK, forMs: MINUTE_MS }, (swarm) => {
    swarm.schedule.after(1000, () => {
      const [host] = swarm.robots;
      bodyOf(swarm).carryAway(61);
      for (const ready of [60, 85]) swarm.signals.onDrive(host!, { do: 'work', ready });
      for (const code of ['no-charge', 'gauge-frozen', 'blocking-pad'] as const)
        swarm.signals.onEvent(host!, { event: 'alarm', code, reason: code });
    });
  });
  expect(outcomes).toMatchObject({ falseReady: 1, falseAlarms: 2 });
});
