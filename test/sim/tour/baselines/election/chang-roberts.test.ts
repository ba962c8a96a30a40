import { expect, test } from 'vitest';
import { textbook } from '../../../../../sim/tour/baselines/election/candidates.ts';
import { changRoberts } from '../../../../../sim/tour/baselines/election/chang-roberts.ts';
import { successions } from '../../../../../sim/tour/election/compare.ts';
import { electionContract, setupWith } from '../../../../contracts/election.ts';
import { exactIn } from './exact.ts';

const candidate = textbook(changRoberts);

electionContract(candidate);

exactIn(candidate, [3, 4, 5, 9, 16, 40]);

test.each([3, 5, 9, 16])(
  'with %i robots in the best order, each id except the highest travels one hop',
  (robots) => {
    const ring = Array.from({ length: robots }, (_, robot) => robot);
    const order = { ring, looks: ring.map(() => 0) };
    const members = robots - 1;
    for (const found of successions(candidate, setupWith({ robots }), order))
      expect(found!.frames).toBe(members - 1 + 2 * members);
  },
);
