/** Messages are counted exactly: a run without faults costs what the formula of the paper says. */
import { expect, test } from 'vitest';
import type { Candidate } from '../../../../../sim/tour/baselines/election/candidates.ts';
import { electionTheory, successions } from '../../../../../sim/tour/election/compare.ts';
import { worstOrder } from '../../../../../sim/tour/election/election-run.ts';
import { setupWith } from '../../../../contracts/election.ts';

export function exactIn(candidate: Candidate, sizes: readonly number[]): void {
  test.each(
    sizes.flatMap((robots) => [
      { robots, medium: 'broadcast' as const },
      { robots, medium: 'unicast' as const },
    ]),
  )(
    `${candidate.name}: $robots robots, $medium, cost what the paper says`,
    ({ robots, medium }) => {
      const found = successions(candidate, setupWith({ robots, medium }), worstOrder(robots));
      const { frames } = electionTheory(candidate.name, robots, medium);
      expect(found.map((one) => one?.frames)).toEqual(found.map(() => frames));
    },
  );
}
