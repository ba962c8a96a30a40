/** Busy networks, slow disks and failed disks slow a swarm down, but its robots still charge. */

import { describe, expect, test } from 'vitest';
import { sampled } from '../support/campaign.ts';
import { lowSwarm, MINUTE_MS } from './slow-swarms.ts';

test('16 robots start at 1,000 copies per second', () => {
  const { dockings } = lowSwarm({ robots: 16, copiesPerSecond: 1000, forMs: 80_000 });
  expect(dockings[0]!.frames).toBeLessThan(1000);
});

test('a large zone on a fast network does not take its own pauses for congestion', () => {
  expect(lowSwarm({ robots: 40, timing: 'lan', leaveMs: 100, forMs: 2000 }).entries).toBe(1);
});

test('a run fails if a network without faults is too slow to elect a leader', () => {
  expect(lowSwarm({ copiesPerSecond: 1 }).failure).toMatchObject({ promise: 'L1' });
});

sampled(describe).each(['controller', 'robots'] as const)('with guard: %s', (guard) => {
  test.each([
    ['wifi', 10_000],
    ['lan', 300],
  ] as const)('robots charge with saves of 10 s and the timing %s', (timing, leaveMs) => {
    const script = [{ do: 'slow-disks', atMs: 0, byMs: 10_000, forMs: null }] as const;
    const { failure, outcomes, alarms, stateOf } = lowSwarm({
      robots: 3,
      guard,
      timing,
      leaveMs,
      script,
    });
    expect(failure).toBeNull();
    expect(outcomes).toMatchObject({ chargesCompleted: 2, chargesInterrupted: 0 });
    expect(stateOf('r1').leader).toMatch(/^r/);
    expect(alarms).toContain('r1 disk-slow');
  });

  test('a round trip of 0.8 s costs no lease of 2 s', () => {
    const script = [{ do: 'slow-air', atMs: 5000, byMs: 400, forMs: null }] as const;
    const zone = { robots: guard === 'robots' ? 7 : 5, pads: 2, guard, timing: 'lan' } as const;
    expect(lowSwarm({ ...zone, leaveMs: 10, script, forMs: MINUTE_MS }).entries).toBe(2);
  });

  test('a robot with a full disk charges, although the others have restarted', () => {
    const restart = { do: 'crash', atMs: 10_000, forMs: 1000, torn: false } as const;
    const others = ['r1', 'r2', ...(guard === 'controller' ? ['p1'] : [])];
    const script = [
      { do: 'full-disk', member: 'r3', atMs: 5000, forMs: null } as const,
      ...others.map((member) => ({ ...restart, member })),
    ];
    const { failure, outcomes, stateOf } = lowSwarm(
      { robots: 3, guard, script, forMs: 13 * MINUTE_MS },
      20_000,
    );
    expect(failure).toBeNull();
    expect(outcomes.chargesCompleted).toBe(3);
    expect(stateOf('r3')).toMatchObject({ alarmCode: 'disk-failed', leader: 'r2' });
  });
});

describe('a pad with a read-only disk', () => {
  const failed = { do: 'read-only-disk', member: 'p1', forMs: null } as const;

  test('reports a fault, and the robots use the other pad', () => {
    const { dockings, stateOf } = lowSwarm(
      { robots: 3, pads: 2, script: [{ ...failed, atMs: 5000 }] },
      9000,
    );
    expect(dockings.map(({ pad }) => pad)).toEqual([1, 1, 1]);
    expect(stateOf('p1')).toMatchObject({ faultCode: 'disk-failed', alarm: null });
  });

  test('finishes the charge that it has admitted, and admits the next robot after the repair', () => {
    const { outcomes, dockings, stateOf } = lowSwarm({
      robots: 2,
      script: [{ ...failed, atMs: 30_000, forMs: 5 * MINUTE_MS }],
    });
    expect(outcomes).toMatchObject({ chargesCompleted: 2, chargesInterrupted: 0 });
    expect(dockings[1]!.atMs).toBeGreaterThan(6 * MINUTE_MS);
    expect(stateOf('p1').fault).toBeNull();
  });

  test('grants no docked lease, which it would forget in a restart', () => {
    const script = [
      { ...failed, atMs: 30_000, forMs: 51_000 },
      { do: 'crash', member: 'p1', atMs: 80_000, forMs: null, torn: false },
    ] as const;
    const { outcomes } = lowSwarm({ robots: 1, script, forMs: 115_000 });
    expect(outcomes.interruptions).toEqual({ 'not-renewed': 1 });
  });
});

test('a disk that hangs is reported as failed', () => {
  const script = [
    { do: 'slow-disk', member: 'p1', atMs: 5000, byMs: 10 * MINUTE_MS, forMs: null },
  ] as const;
  expect(lowSwarm({ robots: 1, script, forMs: 75_000 }, 9000).alarms).toEqual(['p1 disk-failed']);
});

test('a new robot that takes a random boot number on a slow disk keeps its vote', () => {
  const script = [4000, 19_000, 19_000].map(
    (byMs, index) =>
      ({ do: 'slow-disk', member: `r${index + 1}`, atMs: 0, byMs, forMs: null }) as const,
  );
  const { alarms, stateOf } = lowSwarm({ robots: 3, script, forMs: 2 * MINUTE_MS });
  expect(alarms).toContain('r1 join-incomplete');
  expect(stateOf('r1').standing).toBe('member');
});
