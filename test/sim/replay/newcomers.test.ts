/** Traces in which somebody speaks whom the first roster does not name, or who has no place in it yet. */

import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { sampled } from '../../support/campaign.ts';
import { replay, traceOf } from './storms.ts';

sampled(describe).each<[string, Partial<Scenario>]>([
  ['members that come and go', { faults: ['change-members', 'crash'], robots: 5, late: 2 }],
  ['robots that travel', { faults: ['travel', 'crash'], robots: 5, visitors: 2 }],
  ['robots that acquire their slots', { faults: ['crash'], anonymous: true }],
])('%s', (_, scenario) => {
  sampled(test).each([3, 4])('are replayed to the last output, seed %i', (seed) => {
    const { differences, steps } = replay(traceOf(seed, 24_000, scenario));
    expect(differences).toEqual([]);
    expect(steps).toBeGreaterThan(500);
  });
});
