/** The large and long cases of slow-swarms.test.ts. */
import { expect, test } from 'vitest';
import { lowSwarm, MINUTE_MS } from './slow-swarms.ts';

test.each([
  [64, 2000, 'controller', 'router-restart'],
  [24, 500, 'controller', 'link-freeze'],
  [24, 500, 'robots', 'router-restart'],
  [8, 100, 'robots', 'link-freeze'],
] as const)(
  '%i robots at %i copies per second with guard: %s start, and recover from %s',
  (robots, copiesPerSecond, guard, fault) => {
    const script = [{ do: fault, link: 1, atMs: 4 * MINUTE_MS, forMs: MINUTE_MS }];
    const { failure, dockings } = lowSwarm({
      robots,
      pads: robots / 8,
      guard,
      radio: 'wifi',
      copiesPerSecond,
      script,
      forMs: 8 * MINUTE_MS,
    });
    expect(failure).toBeNull();
    expect(dockings[0]!.atMs).toBeLessThan(3 * MINUTE_MS);
    expect(dockings.filter(({ atMs }) => atMs > 5 * MINUTE_MS)).toHaveLength(robots / 8);
  },
);

test.each(['controller', 'robots'] as const)(
  'robots charge with a round trip of 6 s and guard: %s',
  (guard) => {
    const { outcomes } = lowSwarm({
      guard,
      script: [{ do: 'slow-air', atMs: 0, byMs: 3000, forMs: null }],
    });
    expect(outcomes.chargesCompleted).toBeGreaterThan(0);
  },
);

test('a day of Wi-Fi stalls costs each member fewer than 100 flushes', () => {
  const { failure, disk } = lowSwarm({ radio: 'wifi', forMs: 24 * 60 * MINUTE_MS });
  expect(failure).toBeNull();
  expect(disk.flushesPerDay).toBeGreaterThan(10);
  expect(disk.flushesPerDay).toBeLessThan(100);
});

test.each(['lora-sf9', 'hc12'] as const)(
  '20 robots that guard 4 pads over %s keep nine in ten leases',
  (radio) => {
    const bodies = {
      workMs: 346 * MINUTE_MS,
      chargeMs: 25 * MINUTE_MS,
      driveMs: MINUTE_MS,
      differ: 0.15,
      restShare: 0.1,
    };
    const zone = { robots: 20, pads: 4, guard: 'robots', radio, timing: radio } as const;
    const leaveMs = radio === 'hc12' ? 3000 : 10_000;
    let [completed, interrupted] = [0, 0];
    // Eleven acceptors answer each renewal, so collisions cost about one charge in forty its lease.
    for (let seed = 1; seed <= 8; seed += 1) {
      const { outcomes } = lowSwarm({ ...zone, seed, bodies, leaveMs, forMs: 120 * MINUTE_MS });
      completed += outcomes.chargesCompleted;
      interrupted += outcomes.chargesInterrupted;
    }
    expect(completed).toBeGreaterThan(32);
    expect(interrupted).toBeLessThan(completed / 10);
  },
);
