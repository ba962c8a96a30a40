/** Traces in which somebody speaks whom the first roster does not name, or who has no place in it yet. */

import { expect, test } from 'vitest';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { sample } from '../../support/campaign.ts';
import { replay, traceOf } from './storms.ts';

test.each<[string, Partial<Scenario>]>(
  sample([
    ['members that come and go', { faults: ['change-members', 'crash'], robots: 5, late: 2 }],
    ['robots that travel', { faults: ['travel', 'crash'], robots: 5, visitors: 2 }],
    ['robots that acquire their slots', { faults: ['crash'], anonymous: true }],
  ]),
)('%s are replayed to the last output', (_, scenario) => {
  for (const seed of sample([3, 4])) {
    const { differences, steps } = replay(traceOf(seed, 24_000, scenario));
    expect(differences).toEqual([]);
    expect(steps).toBeGreaterThan(500);
  }
});
