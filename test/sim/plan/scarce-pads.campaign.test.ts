/** Whole days of fleets whose pads are scarce. */
import { expect, test } from 'vitest';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { batteryDay, HOUR_MS, LEVELS, MINUTE_MS } from '../battery-day.ts';
import { site } from './sites.ts';

test('eight robots rest early, and keep charging fully, after one of two pads has failed', () => {
  const { outcomes, all } = batteryDay(site(8, 2, 'dead pad'));
  expect(outcomes.ranEmpty).toBe(0);
  expect(outcomes.dockings).toBeLessThan(46);
  expect(Math.min(...all('dock').map(({ percent }) => percent))).toBeGreaterThan(10);
});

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

test('outdated forecasts do not cut charges short on a radio that is slow for its robots', () => {
  const { outcomes } = batteryDay({
    ...scenarioWith({ robots: 8, speed: 2400, forMs: 60_000 }),
    script: [{ do: 'hold-pad', pad: 'p1', atMs: 1000, forMs: 16_000 }],
  });
  expect(outcomes.dockings).toBeLessThan(70);
});
