import { expect, test } from 'vitest';
import { type Candidate, textbook } from '../../../../../sim/tour/baselines/election/candidates.ts';
import { changRoberts } from '../../../../../sim/tour/baselines/election/chang-roberts.ts';
import { itaiRodeh } from '../../../../../sim/tour/baselines/election/itai-rodeh.ts';
import { successions } from '../../../../../sim/tour/election/compare.ts';
import { startElectionRun, worstOrder } from '../../../../../sim/tour/election/election-run.ts';
import { electionContract, setupWith } from '../../../../contracts/election.ts';
import { sampled } from '../../../../support/campaign.ts';

const candidate = textbook(itaiRodeh);

electionContract(candidate);

sampled(test).each([5, 16, 40])(
  'an election among %i robots takes at least two rounds and about N log N messages',
  (robots) => {
    const members = robots - 1;
    const frames = Array.from({ length: 20 }, (_, seed) =>
      successions(candidate, setupWith({ robots, seed }), worstOrder(robots)),
    )
      .flat()
      .map((found) => found!.frames);
    expect(Math.min(...frames)).toBeGreaterThanOrEqual(2 * members);
    const mean = frames.reduce((sum, count) => sum + count) / frames.length;
    expect(mean).toBeLessThan(2.5 * members * Math.log2(members));
  },
);

/** Whom they elect at first, in a ring in which place k belongs to the robot `numbers[k]`. */
function leaderOf(one: Candidate, numbers: readonly number[]): number {
  const looks = numbers.map((_, robot) => numbers.indexOf(robot) / numbers.length);
  const setup = setupWith({ robots: numbers.length, seed: 4 });
  const { leader } = startElectionRun(one, setup, { ring: numbers, looks }).reign;
  return numbers.indexOf(leader!);
}

test('the winner does not depend on the ids, unlike with Chang and Roberts', () => {
  const orders = [
    [0, 1, 2, 3, 4, 5, 6],
    [6, 5, 4, 3, 2, 1, 0],
    [3, 6, 0, 5, 1, 4, 2],
  ];
  expect(new Set(orders.map((numbers) => leaderOf(candidate, numbers))).size).toBe(1);
  expect(orders.map((numbers) => leaderOf(textbook(changRoberts), numbers))).toEqual([6, 0, 1]);
});
