/** The long runs of simulated.test.ts. */
import { expect, test } from 'vitest';
import { timingNumbers } from '../../../sim/scenario/scenario.ts';
import { BAD_NETWORK, expectAgreementUnderFaults, FAST, watch } from './simulated.ts';

test('without faults, the fold has no alarm, and counts admissions and clock drift correctly', () => {
  const {
    view,
    wrong: mismatches,
    alarms,
    occupied,
    swarm,
    run,
  } = watch({ seed: 1, forMs: 240_000 }, FAST);
  expect(mismatches).toEqual([]);
  expect(occupied).toBeGreaterThan(1000);
  expect([...alarms]).toEqual([]);
  expect(view.zones.z1).toMatchObject({ leader: 'r5', online: 6, members: 6 });
  expect(view.figures.entries).toBe(run.result().entries);
  for (const { name, clock, isRobot } of swarm.hosts) {
    const shown = (isRobot ? view.robots : view.pads)[name]?.clock;
    expect(Math.abs(shown!.driftPpm! - (clock.rate - 1) * 1e6)).toBeLessThan(150);
  }
});

test.each(['controller', 'robots'] as const)(
  'the fold follows docked leases guarded by %s while a fifth of the events is lost',
  (guard) => {
    const timing = { ...timingNumbers({ timing: 'lan', robots: 5, guard }), dockedLeaseMs: 30_000 };
    const day = { guard, timing, pads: 2, speed: 120, forMs: 400_000 };
    const { wrong: mismatches, alarms, occupied } = watch(day, BAD_NETWORK);
    expect(mismatches).toEqual([]);
    expect(occupied).toBeGreaterThan(1000);
    expect([...alarms]).toEqual([]);
  },
);

test.each([
  ['all faults', { seed: 2 }, FAST],
  ['all faults, and the robots guard the pad', { seed: 3, guard: 'robots' }, FAST],
  ['all faults, two pads', { seed: 1, pads: 2 }, FAST],
  ['all faults, and a fifth of the events is lost', { seed: 10, pads: 2 }, BAD_NETWORK],
  ['all faults, passive pads, and a fifth is lost', { seed: 5, guard: 'robots' }, BAD_NETWORK],
] as const)('the fold agrees with the simulator under %s', (_what, parts, telemetry) => {
  expectAgreementUnderFaults(parts, telemetry);
});
