/** The seeds that every change must pass. */
import { test } from 'vitest';
import { seedsUpTo } from '../../support/seed.ts';
import { FIXED_STORMS } from '../seeds/fixed.ts';
import { nameOf } from '../seeds/storm.ts';
import { expectGuarantees } from './storms.ts';

for (const storm of FIXED_STORMS.filter(({ gate }) => gate > 0))
  test(`${storm.gate} seeds of ${nameOf(storm)} break no guarantee`, () =>
    expectGuarantees(storm, seedsUpTo(storm.gate)));
