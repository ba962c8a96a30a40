import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { candidates } from '../../../../../sim/compare/baselines/election/candidates.ts';
import { electionOutcomes } from '../../../../../sim/compare/election/strike.ts';
import { PROFILES } from '../../../../../sim/compare/profiles.ts';
import { electionContract, setupWith } from '../../../../contracts/election.ts';
import { exactIn } from './exact.ts';

const roost = candidates(nodeCrypto).find(({ name }) => name === 'Roost')!;

electionContract(roost);

exactIn(roost, [3, 5, 9, 16]);

test('on a radio all follow one again, whatever befalls the leader, though a stronger one may just be taking over', () => {
  const [profile] = PROFILES.manet;
  // In the first of these groups one does.
  const outcomes = electionOutcomes(roost, setupWith({ profile: profile!, robots: 7, seed: 11 }));
  expect(outcomes.filter(({ safe, live }) => !safe || !live)).toEqual([]);
});
