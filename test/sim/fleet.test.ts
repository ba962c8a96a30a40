/** What a run tells of its robots and pads, and of what it did not check. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { FleetLedger } from '../../sim/campaign/ledger.ts';
import { mergeSummaries } from '../../sim/campaign/summary.ts';
import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { runSeed } from '../../tools/sim/run-seed.ts';
import { makeLab } from './lab.ts';

const MINUTE_MS = 60_000;

function summaryOf(parts: Partial<Scenario>, seed = 1) {
  const scenario = scenarioWith({ speed: 600, forMs: 2 * MINUTE_MS, ...parts });
  return runSeed({ scenario, given: null, commit: null, command: '' }, seed);
}

const scarce = summaryOf({ robots: 8 });

describe('the figures of robots and pads', () => {
  const plenty = summaryOf({ robots: 2, pads: 2 });

  test('show longer waits and less work when pads are scarce', () => {
    expect(scarce.robots.map(({ id }) => id)).toEqual(
      Array.from({ length: 8 }, (_, index) => `r${index + 1}`),
    );
    const max = (robots: typeof scarce.robots) =>
      Math.max(...robots.map(({ longestWaitMs }) => longestWaitMs));
    // A visit takes three seconds and more.
    expect(max(scarce.robots)).toBeGreaterThan(9000);
    expect(max(plenty.robots)).toBeLessThan(1000);
    const shares = [...plenty.robots, ...scarce.robots].map(({ workShare }) => workShare);
    expect(Math.min(...shares.slice(0, 2))).toBeGreaterThan(Math.max(...shares.slice(2)));
    for (const { lowestBattery } of scarce.robots) {
      expect(lowestBattery).toBeLessThanOrEqual(35);
      expect(lowestBattery).toBeGreaterThan(0);
    }
    expect(scarce.pads[0]!.busyShare).toBeGreaterThan(0.95);
    expect(plenty.pads[0]!.busyShare).toBeLessThan(0.6);
  });

  test('are merged by name, into the longest wait and the overall share', () => {
    const both = mergeSummaries(scarce, plenty);
    const [one, other, sum] = [scarce, plenty, both].map(({ robots }) => robots[0]!);
    expect(both.robots).toHaveLength(8);
    expect(sum!.longestWaitMs).toBe(Math.max(one!.longestWaitMs, other!.longestWaitMs));
    expect(sum!.workShare).toBeCloseTo((one!.workShare + other!.workShare) / 2, 9);
    expect(mergeSummaries(plenty, scarce)).toEqual({ ...both, cpuSeconds: expect.any(Number) });
  });

  test('are collected without changing the run', () => {
    const scenario = scenarioWith({ seed: 5, forMs: 20_000, faults: ALL_FAULTS });
    const { traceHash } = run(scenario, { crypto: nodeCrypto });
    expect(summaryOf({ ...scenario }, 5).traceHash).toBe(traceHash);
  });
});

describe('a wait', () => {
  /** r2 has waited for 10 s behind r1. */
  function makeQueue() {
    const lab = makeLab();
    const ledger = new FleetLedger(lab.swarm);
    lab.swarm.observers.push(ledger);
    lab.dock(lab.r1);
    lab.r2.command('charge');
    lab.run(10_000);
    return { ...lab, ledger, longestMs: () => ledger.robotLedgers()[1]!.longestWaitMs };
  }

  test.each<[string, (robot: Host) => void]>([
    ['is put on hold', (robot) => robot.command('hold')],
    ['is parked', (robot) => robot.command('park')],
    ['has a fault', (robot) => robotBodyOf(robot)!.setDefects({ driveFault: true })],
    [
      'restarts',
      (robot) => {
        robot.crash('fault', false);
        robot.start();
      },
    ],
  ])('ends when the robot %s', (_, interrupt) => {
    const { r2, run, longestMs } = makeQueue();
    interrupt(r2);
    run(MINUTE_MS);
    expect(longestMs()).toBeCloseTo(10_000, -3);
  });

  test('that is still open counts toward the longest wait', () => {
    expect(makeQueue().longestMs()).toBeCloseTo(10_000, -3);
  });

  test('after a withdrawal starts with the new request', () => {
    const { r1, r2, run, dock, ledger } = makeQueue();
    r2.command('hold');
    r1.command('release');
    run(MINUTE_MS);
    dock(r2);
    expect(ledger.waitsMs).toEqual([expect.closeTo(0, -3), expect.closeTo(0, -3)]);
  });
});

test('a graceful shutdown of the swarm violates no guarantee', () => {
  const script = [{ do: 'shut-down', atMs: 5000, forMs: 2000 } as const];
  expect(summaryOf({ script, forMs: 30_000 }).failures).toEqual([]);
});

describe('the list of unchecked guarantees', () => {
  const describeRun = (parts: Partial<Scenario>) =>
    summaryOf(parts).notChecked.map(({ promise, why }) => `${promise}: ${why}`);

  test('is empty for a run that is long enough', () => {
    expect(scarce.notChecked).toEqual([]);
  });

  test('contains L1 for a run that is too short', () => {
    const short = describeRun({ forMs: 5000 });
    expect(short).toEqual([expect.stringMatching(/^L1: /)]);
    expect(short).toMatchInlineSnapshot(`
      [
        "L1: the run was too short to verify that every waiting robot gets a pad; increase --for",
      ]
    `);
  });

  test('contains S1 when clocks drift beyond the bound', () => {
    const drifting = describeRun({ faults: ['drift-beyond'], forMs: 5000 });
    expect(drifting[0]).toMatch(/^S1: /);
    expect(drifting[0]).toMatchInlineSnapshot(
      `"S1: clocks may drift more than the timing allows, so two robots could share a pad"`,
    );
  });
});
