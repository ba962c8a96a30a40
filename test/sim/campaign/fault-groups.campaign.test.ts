/** The faults that `--faults all` leaves out, unless the area `seeds` already plays them often enough. */
import { test } from 'vitest';
import { FAULT_NAMES, FAULTS, type FaultName } from '../../../sim/faults/faults.ts';
import { scenarioOf } from '../../../tools/sim/run-seed.ts';
import { seedBlock } from '../../support/seed.ts';
import { FIXED_STORMS, readCover } from '../seeds/fixed.ts';
import { taskOf } from '../seeds/storm.ts';
import { expectGuarantees } from './storms.ts';

const SEEDS = 4;

const played = FIXED_STORMS.filter(({ mix }) => mix === 'large').flatMap((storm) =>
  readCover(storm).seeds.map((seed) => [
    ...storm.faults,
    ...scenarioOf(taskOf(storm), seed).faults,
  ]),
);

function isRarelyPlayed(name: FaultName): boolean {
  return played.filter((faults) => faults.includes(name)).length < SEEDS;
}

test.each(FAULT_NAMES.filter((name) => FAULTS[name].isOptIn && isRarelyPlayed(name)))(
  'four seeds that add %s to the usual faults break no guarantee',
  (name) => expectGuarantees({ mix: 'large', faults: ['all', name] }, seedBlock(SEEDS)),
);

test('ten seeds of all faults in a swarm with a corridor break no guarantee', () =>
  expectGuarantees({ mix: 'owners', faults: ['everything'], corridors: 1 }, seedBlock(10)));
