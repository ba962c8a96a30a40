import { test } from 'vitest';
import { expectChargingContinues, type Zone } from './congestion.ts';

test.each<Zone>([
  { robots: 8, guard: 'controller' },
  { robots: 16, guard: 'controller' },
  { robots: 64, guard: 'controller' },
  { robots: 64, guard: 'robots' },
])(
  '$robots robots with guard: $guard start together, and keep charging through a crash and an outage',
  expectChargingContinues,
);

test.each(['controller', 'robots'] as const)(
  '64 robots with guard: %s need no staggering',
  (guard) =>
    expectChargingContinues({
      robots: 64,
      guard,
      set: ['timing={ beatMs: 300, slotMs: 25, retryMs: 60, staggerMs: 0, stableMs: 3000 }'],
    }),
);
