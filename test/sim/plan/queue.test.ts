/** The reckoned queue: it never contradicts itself, and it is what comes out when the queue is played. */
import * as fc from 'fast-check';
import { describe, expect, it, test, vi } from 'vitest';
import { planOf } from '../../../sim/plan/plan.ts';
import { type Fleet, type Outlook, outlookOf } from '../../../sim/plan/queue.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';

const MINUTE_MS = 60_000;
/** What halving leaves of a wait. */
const ROUNDING_MS = 1000;

const fleets = fc.record({
  robots: fc.integer({ min: 1, max: 24 }),
  pads: fc.integer({ min: 1, max: 6 }),
  workMs: fc.integer({ min: 10 * MINUTE_MS, max: 600 * MINUTE_MS }),
  visitMs: fc.integer({ min: MINUTE_MS, max: 120 * MINUTE_MS }),
});
const RUNS = { numRuns: 60 };

/** Robots of `better` wait no longer, and work no less. */
function expectNoWorse(better: Outlook, worse: Outlook): void {
  expect(better.waitMs).toBeLessThanOrEqual(worse.waitMs + ROUNDING_MS);
  expect(better.longWaitMs).toBeLessThanOrEqual(worse.longWaitMs + ROUNDING_MS);
  expect(better.workShare).toBeGreaterThanOrEqual(worse.workShare - 1e-4);
}

describe('any fleet', () => {
  it('is never worse off with another pad, or better off with another robot', async () => {
    await fc.assert(
      fc.property(fleets, (fleet) => {
        const outlook = outlookOf(fleet);
        expectNoWorse(outlookOf({ ...fleet, pads: fleet.pads + 1 }), outlook);
        expectNoWorse(outlook, outlookOf({ ...fleet, robots: fleet.robots + 1 }));
      }),
      RUNS,
    );
  });

  it('never waits with a pad for each robot, and has a day of 24 hours', async () => {
    await fc.assert(
      fc.property(fleets, (fleet) => {
        const { waitMs, longWaitMs, busyShare, workShare, waitShare } = outlookOf(fleet);
        if (fleet.pads >= fleet.robots) expect([waitMs, longWaitMs]).toEqual([0, 0]);
        expect(busyShare).toBeLessThanOrEqual(1 + 1e-9);
        const onPads = (busyShare * fleet.pads) / fleet.robots;
        expect(workShare + waitShare + onPads).toBeCloseTo(1, 9);
      }),
      RUNS,
    );
  });
});

/** The same queue, played for some years: days differ by up to 30 %, and visits by up to 20 %. */
function played({ robots, pads, workMs, visitMs }: Fleet): { waitMs: number; longWaitMs: number } {
  const random = new RandomStream(1, 'a played queue');
  const about = (ms: number, by: number): number => ms * random.between(1 - by, 1 + by);
  const asks = Array.from({ length: robots }, () => workMs * random.between(0, 1));
  const frees = Array.from({ length: pads }, () => 0);
  const waits: number[] = [];
  while (waits.length < 40_000) {
    const atMs = Math.min(...asks);
    const freeMs = Math.min(...frees);
    const beginsMs = Math.max(atMs, freeMs);
    const endsMs = beginsMs + about(visitMs, 0.2);
    waits.push(beginsMs - atMs);
    frees[frees.indexOf(freeMs)] = endsMs;
    asks[asks.indexOf(atMs)] = endsMs + about(workMs, 0.3);
  }
  waits.sort((a, b) => a - b);
  const sum = waits.reduce((total, wait) => total + wait, 0);
  return { waitMs: sum / waits.length, longWaitMs: waits[Math.floor(0.99 * waits.length)]! };
}

test.each([
  { robots: 5, pads: 1, workMs: 264 * MINUTE_MS, visitMs: 50 * MINUTE_MS },
  { robots: 12, pads: 2, workMs: 264 * MINUTE_MS, visitMs: 50 * MINUTE_MS },
  { robots: 12, pads: 3, workMs: 264 * MINUTE_MS, visitMs: 50 * MINUTE_MS },
  { robots: 30, pads: 4, workMs: 480 * MINUTE_MS, visitMs: 60 * MINUTE_MS },
])(
  'the estimated wait of $robots robots at $pads pads is within a fifth of the simulated one',
  (fleet) => {
    const reckoned = outlookOf(fleet);
    const { waitMs, longWaitMs } = played(fleet);
    expect(Math.abs(reckoned.waitMs / waitMs - 1)).toBeLessThan(0.2);
    expect(Math.abs(reckoned.longWaitMs / longWaitMs - 1)).toBeLessThan(0.2);
  },
);

test('a plan promises no more work than the pads can supply', () => {
  const levels = { requestBelow: 40, chargeTo: 90, wayMs: MINUTE_MS };
  const turtleBot = { ...levels, batteryMs: 188 * MINUTE_MS, chargeMs: 132 * MINUTE_MS };
  const plan = (robots: number) => planOf(robots, 2, { ...turtleBot, battery: { rest: 0.63 } });
  // (0.4 × 188 / 132 − 0.63 × 0.6) / 0.37, and 188 / (188 + 132) for a robot with its own pad.
  expect(plan(5).workLimit).toBeCloseTo(0.518, 3);
  expect(plan(2).workLimit).toBeCloseTo(0.5875, 4);
  expect(plan(6).workShare).toBeCloseTo(0.148, 3);
  expect(plan(7).workLimit).toBe(0);
});

test('a plan names the fewest pads that are enough, and the most robots', () => {
  const profile = { batteryMs: 480 * MINUTE_MS, chargeMs: 90 * MINUTE_MS, wayMs: MINUTE_MS };
  const plan = (robots: number, pads: number) =>
    planOf(robots, pads, { ...profile, requestBelow: 35, chargeTo: 90 });
  const { isEnough, fewestPads, mostRobots } = plan(12, 2);
  expect([isEnough, fewestPads]).toEqual([false, 3]);
  expect([plan(12, 3).isEnough, plan(mostRobots, 2).isEnough]).toEqual([true, true]);
  expect(plan(mostRobots + 1, 2).isEnough).toBe(false);
  expect(plan(12, 12).onePadMore).toBeNull();
});

test('a plan for 60 robots computes few distributions', () => {
  const times = { batteryMs: 480 * MINUTE_MS, chargeMs: 90 * MINUTE_MS, wayMs: MINUTE_MS };
  // Each distribution begins with one exponential.
  using exp = vi.spyOn(Math, 'exp');
  const plan = planOf(60, 10, { ...times, requestBelow: 30, topUpBelow: 50, chargeTo: 90 });
  expect(plan).toMatchObject({ isEnough: true, fewestPads: 10, mostRobots: 64 });
  expect(plan.busyShare).toBeCloseTo(0.968073804, 8);
  expect(plan.workShare).toBeCloseTo(0.838654366, 8);
  expect(exp.mock.calls.length).toBeLessThan(12_000);
});
