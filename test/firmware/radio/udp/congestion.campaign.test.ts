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
