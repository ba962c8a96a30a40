import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { candidates } from '../../../../../sim/tour/baselines/election/candidates.ts';
import { electionOutcomes } from '../../../../../sim/tour/election/faults.ts';
import { PROFILES } from '../../../../../sim/tour/profiles.ts';
import { setupWith } from '../../../../contracts/election.ts';

const roost = candidates(nodeCrypto).find(({ name }) => name === 'Roost')!;

test('on a radio, all agree on a leader after each fault, even during a takeover', () => {
  const [profile] = PROFILES.manet;
  // With this seed, a robot of higher rank is just taking over in the first group.
  const outcomes = electionOutcomes(roost, setupWith({ profile: profile!, robots: 7, seed: 11 }));
  expect(outcomes.filter(({ safe, live }) => !safe || !live)).toEqual([]);
});
