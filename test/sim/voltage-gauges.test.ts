/** Gauges that convert a voltage with a linear formula, judged by the true charge. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { StopHolds } from '../../sim/checks/stop-holds.ts';
import { decodeLearned } from '../../src/runtime/battery-file.ts';
import { PACKS, type Pack, trialOf, tryGauge } from '../benchmarks/gauge-rig.ts';
import { sampled } from '../support/campaign.ts';
import { batteryDay, PACK } from './battery-day.ts';

/** The robot has no failure, and works about as much as with an exact gauge. */
function expectHealthy(result: ReturnType<typeof tryGauge>): void {
  expect(result).toMatchObject({ failure: null, ranEmpty: 0, falseReady: 0, alarms: [] });
  expect(result.dockingsPerCharge).toBeLessThanOrEqual(1.1);
  expect(result.workPercent).toBeGreaterThanOrEqual(result.exact.workPercent - 3);
}

/** A charge to 90 % may end early, but not deep in the taper. */
function expectNearChargeTo(percents: readonly number[]): void {
  expect(percents.length).toBeGreaterThan(2);
  expect(percents.filter((percent) => percent < 80 || percent > 95)).toEqual([]);
}

sampled(describe).each([false, true])('with a charging flag: %s', (sensor) => {
  const hobby = { ...PACKS.hobby, sensor };

  test('a full robot leaves although its formula never shows chargeTo', () => {
    const result = tryGauge({ ...PACKS['hobby, wrong ends'], sensor });
    expectHealthy(result);
    expect(Math.abs(result.toPercent - 90)).toBeLessThanOrEqual(5);
  });

  sampled(test).each(['slow day', 'smaller battery', 'larger battery'] as const)(
    'the charging time is right again three charges after a %s',
    (situation) => {
      const result = tryGauge(hobby, situation);
      expectHealthy(result);
      expect(result.missed).not.toContain('charge');
      expectNearChargeTo(result.allVisits.slice(-result.dockings).map((one) => one.toPercent));
    },
  );

  test('load peaks cause no dockings, and do not count as consumption', () => {
    const { missed, dockings, exact } = tryGauge({ ...PACKS.pulsed, sensor });
    expect(missed).toEqual([]);
    expect(dockings).toBeLessThanOrEqual(1.1 * exact.dockings);
  });

  test('waiting robots keep a reserve, although the last points hold little charge', () => {
    const { missed, lowest } = tryGauge(hobby, 'queue');
    expect(lowest).toBeGreaterThan(5);
    expect(missed).toEqual([]);
  });

  test.each<[string, Pack, number, number]>([
    ['lead-acid that settles slowly', PACKS['lead-acid'], 90, 1],
    ['a voltage that recovers between jobs', { ...PACKS.resistive, rest: 0.02 }, 20, 3],
  ])('%s gives no false ready', (_, pack, jobMinutes, idleMinutes) => {
    const { scenario } = trialOf({ ...pack, sensor }, 'jobs');
    const jobs = { ...scenario.jobs!, jobMs: jobMinutes * 60_000, idleMs: idleMinutes * 60_000 };
    const charging = { ...scenario.charging, topUpBelow: 0 };
    const { all } = batteryDay({ ...scenario, jobs, charging, forMs: scenario.forMs / 2 });
    const learnedAt = all('dock')[2]!.minute;
    const readies = all('ready').filter(({ minute }) => minute > learnedAt);
    expect(readies.length).toBeGreaterThan(5);
    expect(readies.filter(({ percent }) => percent < jobs.needPercent! - 5)).toEqual([]);
  });

  sampled(test).each(['hobby', 'resistive', 'heavy load', 'nimh', 'lifepo4'] as const)(
    'a robot that has given up its job keeps waiting while its %s pack recovers',
    (name) => {
      const pack = { ...PACKS[name], sensor };
      const forMs = 1.2 * pack.workMs;
      const { log, all } = batteryDay({
        ...trialOf(pack, 'steady').scenario,
        forMs,
        jobs: { jobMs: 1000 * forMs, idleMs: 1000, reports: true },
        script: [{ do: 'hold-pad', pad: 'p1', atMs: 1000, forMs }],
      });
      const stop = all('wait').find(({ percent }) => percent < 15);
      expect(stop).toBeDefined();
      expect(log.slice(log.indexOf(stop!)).map(({ what }) => what)).not.toContain('work');
    },
  );

  sampled(test).each([500, 460, 480])(
    'a robot with load peaks stops within a minute when a cell fails at minute %i',
    (minute) => {
      const atMs = minute * 60_000;
      const { log } = batteryDay(
        {
          ...trialOf({ ...PACKS.pulsed, sensor }, 'steady').scenario,
          forMs: atMs + 20 * 60_000,
          script: [{ do: 'swap-battery', robot: 'r1', atMs, size: 1, percent: 4 }],
        },
        (swarm) => new StopHolds(swarm),
      );
      const stop = log.find((entry) => entry.minute >= minute && entry.what !== 'work');
      expect(stop?.percent).toBeLessThanOrEqual(4);
      expect(stop?.minute).toBeLessThanOrEqual(minute + 1);
    },
  );

  // The earlier estimator has learned these from this pack, when it was worn or its charger slow.
  test.each(['slow-day', 'worn'])('the values in %s.battery of 0.4.0 are unlearned', (name) => {
    const bytes = readFileSync(join(import.meta.dirname, 'old-batteries', `${name}.battery`));
    const learned = decodeLearned(nodeCrypto, bytes);
    expect(learned).toBeTypeOf('object');
    const { scenario } = trialOf(hobby, 'steady');
    let firstState: unknown;
    const { all, alarms } = batteryDay(scenario, ({ robots: [host] }) => {
      Object.assign(host!, { learned });
      return {
        onDock() {
          firstState ??= host!.role?.describe();
        },
      };
    });
    // Only the file can tell this before the first charge.
    expect(firstState).toHaveProperty('runSeconds');
    const percents = all('leave').map(({ percent }) => percent);
    expect(percents[2]).toBeGreaterThanOrEqual(80);
    expectNearChargeTo(percents.slice(-4));
    expect(alarms).toEqual([]);
  });
});

test.each([
  ['nimh', 0.05, [1.15, 1.38, 1.55]],
  ['nimh', 0.2, [1.15, 1.38, 1.55]],
  ['lifepo4', 0.05, [3.2, 3.39, 3.65]],
] as const)(
  'a %s voltage is recognized although its sag leaves no time for work (settling: %d)',
  (chemistry, settling, [emptyVolts, fullVolts, chargerVolts]) => {
    const volts = { emptyVolts, fullVolts, chargerVolts, liftVolts: 0.12, peakVolts: 0 };
    const sagVolts = (fullVolts - emptyVolts) / 4;
    const { all } = batteryDay({
      robots: 3,
      forMs: 40 * 60_000,
      charging: { requestBelow: 30, topUpBelow: 50, chargeTo: 90, criticalBelow: 10 },
      battery: {
        ...PACK,
        ...volts,
        chemistry,
        gauge: 'voltage',
        sensor: false,
        sagVolts,
        settling,
      },
      script: [{ do: 'set-batteries', atMs: 0, percent: 25 }],
    });
    // Each robot may make one short visit before it charges by time.
    expect(all('dock').length).toBeLessThanOrEqual(7);
    expect(Math.max(...all('leave').map(({ percent }) => percent))).toBeGreaterThan(32);
  },
);
