import { expect, test } from 'vitest';
import { type Candidate, textbook } from '../../../../../sim/tour/baselines/election/candidates.ts';
import type { Disk } from '../../../../../sim/tour/baselines/election/election.ts';
import { raft } from '../../../../../sim/tour/baselines/election/raft.ts';
import { successions } from '../../../../../sim/tour/election/compare.ts';
import { electionOutcomes } from '../../../../../sim/tour/election/faults.ts';
import { electionContract, setupWith } from '../../../../contracts/election.ts';

const candidate = textbook(raft);

electionContract(candidate);

test.each([
  { robots: 3, broadcast: 3, unicast: 5 },
  { robots: 5, broadcast: 5, unicast: 11 },
  { robots: 16, broadcast: 16, unicast: 44 },
])(
  'an election among $robots robots takes one request, the votes and one heartbeat',
  ({ robots, ...frames }) => {
    for (const medium of ['broadcast', 'unicast'] as const) {
      const found = successions(candidate, setupWith({ robots, medium }));
      expect(Math.min(...found.map((one) => one!.frames))).toBe(frames[medium]);
    }
  },
);

/** Its votes and terms are forgotten when it crashes. */
const forgetful = textbook({
  ...raft,
  start: (network, context) => {
    const disk: Disk = { epoch: 0, votedFor: null };
    return raft.start(network, { ...context, disk });
  },
});

/** Whoever asks gets its vote, though it has given it away. */
const generous = textbook({
  ...raft,
  start: (network, { disk, ...context }) => {
    const votesAgain: Disk = {
      get epoch() {
        return disk.epoch;
      },
      set epoch(epoch) {
        disk.epoch = epoch;
      },
      get votedFor() {
        return null;
      },
      set votedFor(_) {},
    };
    return raft.start(network, { ...context, disk: votesAgain });
  },
});

test('Raft is safe only if votes are binding and stored on disk', () => {
  const unsafeUnder = (one: Candidate) =>
    electionOutcomes(one, setupWith({ robots: 7 }))
      .filter(({ safe }) => !safe)
      .map(({ strike }) => strike);
  expect(unsafeUnder(candidate)).toEqual([]);
  expect(unsafeUnder(forgetful)).toEqual(['power-cut']);
  expect(unsafeUnder(generous)).toEqual(['loss']);
});
