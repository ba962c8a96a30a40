/** Fleets whose pads are scarce, at real speed. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { avoidablyEmpty } from '../../../sim/plan/dispatcher.ts';
import { type SiteFailure, siteOf } from '../../../sim/plan/sites.ts';
import { Run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { batteryDay, HOUR_MS, LEVELS, MINUTE_MS } from '../battery-day.ts';

function site(robots: number, pads: number, failure: SiteFailure, hours = 28): Scenario {
  const day = siteOf({ seed: 1, robots, pads, guard: 'controller', restShare: 0.6 }, failure);
  return { ...day, forMs: hours * HOUR_MS };
}

test('eight robots rest early, and keep charging fully, after one of two pads has failed', () => {
  const { outcomes, all } = batteryDay(site(8, 2, 'dead pad'));
  expect(outcomes.ranEmpty).toBe(0);
  expect(outcomes.dockings).toBeLessThan(42);
  expect(Math.min(...all('dock').map(({ percent }) => percent))).toBeGreaterThan(5);
});

test.each([15, 8])(
  'five robots that start at %i percent share one pad in short charges',
  (percent) => {
    const script = [{ do: 'set-batteries', atMs: 1000, percent }] as const;
    const { outcomes, all } = batteryDay({ ...site(5, 1, 'none', 8), script });
    expect(outcomes.ranEmpty).toBe(0);
    expect(all('dock')[4]!.minute).toBeLessThan(7 * percent);
  },
);

test('a resting robot resumes work when the failed pad returns', () => {
  const script = [{ do: 'break-pad', member: 'p1', atMs: 0, forMs: 16 * HOUR_MS }] as const;
  const last = new Map();
  let resumed = 0;
  // Only a robot above `requestBelow` may work.
  const charging = { ...LEVELS, requestBelow: 18 };
  batteryDay({ ...site(8, 2, 'none', 18), charging, script }, () => ({
    onDrive(host, command) {
      const isResumed = last.get(host) === 'wait' && command.do === 'work';
      if (isResumed && host.nowMs > 16 * HOUR_MS && host.role!.describe().working) resumed += 1;
      last.set(host, command.do);
    },
  }));
  expect(resumed).toBeGreaterThan(0);
});

test.each(['dead charger', 'blocked approach'] as const)(
  'robots rarely probe a pad with a %s',
  (failure) => {
    let probes = 0;
    batteryDay(site(4, 2, failure), () => ({
      onDrive(host, command) {
        if (command.do === 'approach' && command.pad === 0 && host.nowMs > 4 * HOUR_MS) probes += 1;
      },
    }));
    expect(probes).toBeGreaterThan(3);
    expect(probes).toBeLessThanOrEqual(4 * 5);
  },
);

test('a low robot rests between its tries while the only charger is dead', () => {
  const script = [{ do: 'dead-charger', pad: 'p1', atMs: 0, forMs: null }] as const;
  const { all } = batteryDay({ ...site(1, 1, 'none', 9), charging: LEVELS, script });
  expect(all('stop')[0]!.percent).toBeGreaterThan(LEVELS.criticalBelow + 5);
});

test('a low robot rests while a pad without a controller is on hold', () => {
  const script = [{ do: 'hold-pad', pad: 'p1', atMs: HOUR_MS, forMs: null }] as const;
  const { all } = batteryDay({ ...site(3, 1, 'none', 5), guard: 'robots', script });
  expect(all('stop')[0]!.percent).toBeGreaterThanOrEqual(25);
});

test('the next robot is near the pad when the occupant leaves', () => {
  const day = site(7, 1, 'none');
  const { all } = batteryDay({
    ...day,
    bodies: { ...day.bodies!, driveMs: 3 * MINUTE_MS, nearMs: 10_000 },
  });
  const gaps = all('dock').map(
    ({ minute }) => minute - (all('leave').findLast((left) => left.minute < minute)?.minute ?? 0),
  );
  expect(gaps.slice(-12).filter((minutes) => minutes < 0.5).length).toBeGreaterThan(9);
});

test('a long queue ends charges where the charger tapers', () => {
  const day = { ...site(8, 1, 'none'), battery: { chemistry: 'lead-acid' } } as const;
  const { all } = batteryDay({ ...day, charging: LEVELS, forMs: 40 * HOUR_MS });
  expect(
    Math.max(
      ...all('leave')
        .slice(-5)
        .map(({ percent }) => percent),
    ),
  ).toBeLessThanOrEqual(80);
});

test.each([
  [3, undefined],
  [40, HOUR_MS],
])('a drive of %i minutes raises no alarm', (minutes, approachMs) => {
  const day = site(1, 1, 'none', 10);
  const bodies = { ...day.bodies!, driveMs: minutes * MINUTE_MS };
  const { alarms, outcomes } = batteryDay({ ...day, bodies, charging: { ...LEVELS, approachMs } });
  expect(outcomes.dockings).toBeGreaterThan(0);
  expect(alarms).toEqual([]);
});

test.each([
  ['avoidable if only the network has failed', { do: 'router-restart' }, true],
  ['unavoidable if the charger is dead', { do: 'dead-charger', pad: 'p1' }, false],
  ['unavoidable if the approach is blocked', { do: 'block-approach', pad: 'p1' }, false],
] as const)('an empty battery is %s', (_, event, isAvoidable) => {
  const script = [{ ...event, atMs: 0, forMs: null }];
  const run = new Run(
    { ...site(2, 1, 'none', 14), script, rescueMs: 24 * HOUR_MS },
    { crypto: nodeCrypto },
  );
  run.advance();
  expect(run.result().outcomes.ranEmpty).toBe(2);
  expect(avoidablyEmpty(run)).toBe(isAvoidable ? 2 : 0);
});

test('outdated forecasts do not cut charges short on a radio that is slow for its robots', () => {
  const { outcomes } = batteryDay({
    ...scenarioWith({ robots: 8, speed: 2400, forMs: 60_000 }),
    script: [{ do: 'hold-pad', pad: 'p1', atMs: 1000, forMs: 16_000 }],
  });
  expect(outcomes.dockings).toBeLessThan(70);
});
