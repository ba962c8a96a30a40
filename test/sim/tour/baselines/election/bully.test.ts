import { expect, test } from 'vitest';
import { bully } from '../../../../../sim/tour/baselines/election/bully.ts';
import { textbook } from '../../../../../sim/tour/baselines/election/candidates.ts';
import { Ring } from '../../../../../sim/tour/baselines/election/watch.ts';
import { successions } from '../../../../../sim/tour/election/compare.ts';
import { worstOrder } from '../../../../../sim/tour/election/election-run.ts';
import { LAN_TIMING } from '../../../../../src/radio/timing.ts';
import { electionContract, setupWith } from '../../../../contracts/election.ts';
import { exactIn } from './exact.ts';

const candidate = textbook(bully);

electionContract(candidate);

exactIn(candidate, [3, 4, 5, 9, 16, 40]);

/** One robot notices half a beat before all others. */
function begunBy(first: number, robots: number) {
  const looks = Array.from({ length: robots }, (_, robot) => (robot === first ? 0 : 0.5));
  return { ...worstOrder(robots), looks };
}

test.each([3, 5, 9, 16])(
  'with %i robots, an election started by the lowest costs as much as one started by all',
  (robots) => {
    const setup = setupWith({ robots, medium: 'unicast' });
    for (const found of successions(candidate, setup, begunBy(0, robots)))
      expect(found!.frames).toBe(robots ** 2 - robots - 1);
  },
);

test.each([3, 5, 9, 16])(
  'with %i robots, the highest asks only the crashed leader, and then announces itself',
  (robots) => {
    const order = begunBy(robots - 2, robots);
    const framesIn = (medium: 'broadcast' | 'unicast') =>
      successions(candidate, setupWith({ robots, medium }), order).map((found) => found!.frames);
    expect(new Set(framesIn('unicast'))).toEqual(new Set([robots - 1]));
    expect(new Set(framesIn('broadcast'))).toEqual(new Set([2]));
  },
);

test('a robot starts an election when a lower one claims the lead', () => {
  const sent: unknown[] = [];
  const network = { self: 1, robots: 3, others: [0, 2], isFirstIncarnation: true, random: () => 0 };
  const ring = new Ring(1, [0, 1, 2], () => true);
  const follow = (leader: number) => sent.push({ follow: leader });
  const election = bully.start(
    { ...network, send: (to, message) => sent.push({ to, message }), after: () => {} },
    { follow, answersMs: 10, timing: LAN_TIMING, ring, disk: { epoch: 0, votedFor: null } },
  );
  election.receive(0, ['coordinator']);
  expect(sent).toEqual([{ to: [2], message: ['election'] }]);
  election.receive(2, ['coordinator']);
  expect(sent[1]).toEqual({ follow: 2 });
});
