import { expect, test } from 'vitest';
import { fleetPlanOf, type PlannedRobot } from '../../../sim/plan/fleet-plan.ts';
import { type DutyProfile, planOf } from '../../../sim/plan/plan.ts';
import { inCampaign } from '../../support/campaign.ts';

const HOUR_MS = 3_600_000;
const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const PROFILE = { batteryMs: 8 * HOUR_MS, chargeMs: 1.5 * HOUR_MS, wayMs: 60_000, ...LEVELS };

function planFor(robots: readonly Partial<PlannedRobot>[], pads: number, profile = PROFILE) {
  return fleetPlanOf(
    {
      robots: robots.map((own, at) => ({ id: `r${at + 1}`, ...LEVELS, ...own })),
      pads: [...Array(pads).keys()].map((index) => ({ id: `p${index + 1}`, index })),
    },
    profile,
  );
}

const times = (count: number, own: Partial<PlannedRobot> = {}) => Array(count).fill(own);

test('a uniform fleet is one queue', () => {
  expect(planFor(times(8), 2)).toMatchObject(planOf(8, 2, PROFILE));
});

test('robots that fit only one pad overload it, although the total capacity is enough', () => {
  const plan = planFor([...times(7, { pads: [1] }), {}], 3);
  expect([planFor(times(8), 3).isEnough, plan.isEnough]).toEqual([true, false]);
  expect(plan.groups.map(({ padIds, robots, isEnough }) => [padIds, robots, isEnough])).toEqual([
    [['p2'], 7, false],
    [['p1', 'p3'], 1, true],
  ]);
  expect(plan.onePadMore?.isEnough).toBe(true);
});

test('a restriction that the other robots can balance changes nothing', () => {
  expect(planFor([{ pads: [0] }, ...times(7)], 2)).toMatchObject(planOf(8, 2, PROFILE));
});

test('a pad that no robot fits adds no capacity', () => {
  const plan = planFor(times(6, { pads: [0] }), 2);
  const single = planOf(6, 1, PROFILE);
  expect(plan.waitShare).toBeCloseTo(single.waitShare);
  expect(plan.busyShare).toBeCloseTo(single.busyShare / 2);
});

test('per-robot levels change the queue, and one robot out of reach causes a warning', () => {
  expect(planFor(times(5, { chargeTo: 60 }), 1).waitMs).toBeLessThan(planFor(times(5), 1).waitMs);
  const far = { ...PROFILE, wayMs: HOUR_MS };
  expect(planFor(times(3), 1, far).isInReach).toBe(true);
  expect(planFor([{}, {}, { requestBelow: 12 }], 1, far).isInReach).toBe(false);
});

inCampaign(() => {
  test('top-ups remove waiting, but cannot add capacity', () => {
    const topUp = { ...PROFILE, topUpBelow: 60 };
    expect(planOf(5, 1, topUp).waitShare).toBeLessThan(planOf(5, 1, PROFILE).waitShare / 4);
    expect(planOf(5, 1, topUp).mostRobots).toBeGreaterThan(planOf(5, 1, PROFILE).mostRobots);
    expect(planOf(12, 1, topUp).workShare).toBeCloseTo(planOf(12, 1, PROFILE).workShare, 2);
    expect(planOf(5, 1, { ...PROFILE, topUpBelow: 0 })).toEqual(planOf(5, 1, PROFILE));
  });

  test('a window counts by its length, and a short one does not fill the fleet', () => {
    const planWith = (from: string, to: string) => {
      const profile: DutyProfile = { ...PROFILE, schedule: [{ from, to, topUpBelow: 80 }] };
      return planOf(5, 1, profile);
    };
    const ends = [PROFILE, { ...PROFILE, topUpBelow: 80 }].map(
      (one) => planOf(5, 1, one).workShare,
    );
    expect(planWith('18:00', '06:00').workShare).toBeCloseTo((ends[0]! + ends[1]!) / 2, 6);
    const [short, long] = [planWith('05:00', '06:00'), planWith('00:00', '24:00')];
    expect([short, long].map(({ windows }) => windows![0]!.isLongEnough)).toEqual([false, true]);
    expect(short.windows![0]!.endPercent).toBeLessThan(long.windows![0]!.endPercent);
  });
});
