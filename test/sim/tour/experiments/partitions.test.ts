import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { ExclusionRun } from '../../../../sim/tour/exclusion/exclusion-run.ts';
import { baselines, cutInTwo, type Half } from '../../../../sim/tour/experiments/partitions.ts';
import { worldOf } from '../../../../sim/tour/experiments/world.ts';
import { sampled } from '../../../support/campaign.ts';

const [highest, coordinator, token, roost, guardedByRobots] = baselines(nodeCrypto);
const HALVES: readonly Half[] = ['majority', 'minority'];

test('without a partition, the highest reachable robot admits one robot at a time', () => {
  const world = worldOf(5, 1);
  const contest = new ExclusionRun(highest!, world, { wants: 'all', stayMs: 1000, pauseMs: 1000 });
  world.schedule.run(60_000);
  expect(contest.entries.length).toBeGreaterThan(50);
  expect(contest.overlapMs).toBeNull();
});

sampled(describe).each([11, 12, 13])('in a partition (seed %i)', (seed) => {
  test('two robots share the pad if both halves continue', () => {
    const { visits, safe } = cutInTwo(highest!, seed, 'majority');
    expect(Math.min(visits.majority, visits.minority)).toBeGreaterThan(15);
    expect(safe).toBe(false);
  });

  test('algorithms without leases wait until the partition heals', () => {
    for (const baseline of [coordinator!, token!])
      for (const padIn of HALVES) {
        const { visits, safe, allServedMs } = cutInTwo(baseline, seed, padIn);
        expect(safe).toBe(true);
        expect(visits.majority + visits.minority).toBeLessThan(5);
        expect(allServedMs).toBeLessThan(15_000);
      }
  });

  test('Roost continues in the half with the pad, and everywhere after the heal', () => {
    for (const padIn of HALVES) {
      const { visits, safe, allServedMs } = cutInTwo(roost!, seed, padIn);
      expect(safe).toBe(true);
      if (padIn === 'majority') {
        expect(visits.majority).toBeGreaterThan(15);
        expect(visits.minority).toBeLessThan(3);
      } else {
        // The controller first waits for the leader to act.
        expect(visits.minority).toBeGreaterThan(10);
        expect(visits.majority).toBe(0);
      }
      expect(allServedMs).toBeLessThan(10_000);
    }
  });

  test('Roost admits no robot while the occupant is cut off from its guards', () => {
    for (const baseline of [roost!, guardedByRobots!]) {
      const { visits, allServedMs } = cutInTwo(baseline, seed, 'majority', 'minority');
      expect(visits).toEqual({ majority: 0, minority: 0 });
      expect(allServedMs).toBeLessThan(10_000);
    }
  });

  test('without a controller the majority continues, wherever the pad is', () => {
    const { visits, safe, allServedMs } = cutInTwo(guardedByRobots!, seed, 'minority', 'majority');
    expect(safe).toBe(true);
    expect(visits.majority).toBeGreaterThan(15);
    expect(visits.minority).toBeLessThan(2);
    expect(allServedMs).toBeLessThan(10_000);
  });
});
