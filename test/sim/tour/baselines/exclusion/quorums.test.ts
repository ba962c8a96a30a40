import { expect, test } from 'vitest';
import { differenceCover, quorumOf } from '../../../../../sim/tour/baselines/exclusion/quorums.ts';

test.each([1, 2, 3, 5, 8, 16, 31, 50, 100, 128])(
  'any two quorums of %i robots intersect',
  (robots) => {
    const quorums = Array.from({ length: robots }, (_, robot) => quorumOf(robot, robots));
    const apart = quorums.flatMap((one) =>
      quorums.filter((other) => !one.some((member) => other.includes(member))),
    );
    expect(apart).toEqual([]);
  },
);

test('each quorum contains its owner, and grows with the square root of the group', () => {
  for (let robots = 1; robots <= 128; robots += 1) {
    expect(quorumOf(robots - 1, robots)).toContain(robots - 1);
    expect(differenceCover(robots).length).toBeLessThanOrEqual(1.5 * Math.sqrt(robots) + 1);
  }
});

test("where Maekawa's projective planes exist, one is found for small groups", () => {
  expect(differenceCover(7)).toEqual([0, 1, 3]);
  expect(differenceCover(13)).toEqual([0, 1, 3, 9]);
});
