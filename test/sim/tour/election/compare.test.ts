import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { type Candidate, candidates } from '../../../../sim/tour/baselines/election/candidates.ts';
import {
  type ElectionComparison,
  electionCost,
  electionRows,
} from '../../../../sim/tour/election/compare.ts';
import { PROFILES } from '../../../../sim/tour/profiles.ts';
import type { ElectionRow } from '../../../../sim/tour/rows.ts';
import { setupWith } from '../../../contracts/election.ts';
import { inCampaign, sampled } from '../../../support/campaign.ts';

const all = candidates(nodeCrypto);
const [bully] = all;
const [raft, roost] = all.slice(-2);

function rowsWith(parts: Partial<ElectionComparison>): ElectionRow[] {
  const usual = { candidates: all, medium: 'broadcast', sizes: [5], seed: 1 } as const;
  return electionRows({ ...usual, profile: PROFILES.lan[0]!, ...parts });
}

/** In the words of the table: what goes wrong under which strike. */
function lacks(rows: readonly ElectionRow[]): Record<string, string> {
  return Object.fromEntries(
    rows.map(({ algorithm, outcomes }) => [
      algorithm,
      outcomes
        .filter(({ safe, live }) => !safe || !live)
        .map(({ strike, safe }) => `${strike}: ${safe ? 'stuck' : 'two leaders'}`)
        .join(', '),
    ]),
  );
}

inCampaign(() => {
  test('the rows show the faults under which each algorithm is unsafe or stuck', () => {
    expect(lacks(rowsWith({}))).toEqual({
      Bully: 'loss: two leaders, partition: two leaders, split: two leaders',
      'Chang-Roberts':
        'loss: two leaders, freeze: stuck, partition: two leaders, split: two leaders',
      'Itai-Rodeh': 'loss: two leaders, freeze: stuck, partition: two leaders, split: two leaders',
      Raft: '',
      Roost: '',
    });
  });
});

test('the rows depend only on the seed', () => {
  const rows = (seed: number) => rowsWith({ candidates: [bully!], sizes: [5, 9], seed });
  expect(rows(7)).toEqual(rows(7));
  expect(rows(7)).not.toEqual(rows(8));
});

sampled(test).each([
  [3, 4],
  [9, 10],
  [32, 27],
] as const)('an election in Roost among %i robots takes %i frames', (robots, frames) => {
  const { framesPerElection, worstFrames } = electionCost(roost!, setupWith({ robots }));
  expect([framesPerElection, worstFrames]).toEqual([frames, frames]);
});

inCampaign(() => {
  test('on a shared channel, Roost elects with fewer frames than Raft', () => {
    const setup = setupWith({ profile: PROFILES.hc12[0]!, robots: 9 });
    const framesOf = (one: Candidate) => electionCost(one, setup).framesPerElection!;
    expect(framesOf(roost!)).toBeLessThan(framesOf(raft!));
  });
});

test('a group that is too large for an algorithm has no row', () => {
  expect(rowsWith({ candidates: [{ ...bully!, maxRobots: 5 }], sizes: [5, 6] })).toHaveLength(1);
});
