import { describe, expect, test } from 'vitest';
import { quorumOf } from '../../../../sim/tour/baselines/exclusion/quorums.ts';
import { maekawas, majorities, shareLeft } from '../../../../sim/tour/experiments/quorums.ts';

const SIZES = [1, 2, 3, 4, 5, 7, 9, 13, 20, 31];

/** Of so many robots, exactly these are up. */
const up = (robots: number, isUp: (robot: number) => boolean) =>
  Array.from({ length: robots }, (_, robot) => isUp(robot));

describe('any two quorums have a robot in common', () => {
  test.each(SIZES)('among %i robots, those outside a majority cannot form another', (robots) => {
    const { size, isLeft } = majorities(robots);
    expect(isLeft(up(robots, (robot) => robot < size))).toBe(true);
    expect(isLeft(up(robots, (robot) => robot >= size))).toBe(false);
  });

  test.each(SIZES)('for Maekawa quorums among %i robots', (robots) => {
    const { isLeft } = maekawas(robots);
    for (let robot = 0; robot < robots; robot += 1) {
      const group = new Set(quorumOf(robot, robots));
      expect(isLeft(up(robots, (other) => group.has(other)))).toBe(true);
      // So the crash of a single group stops all of them.
      expect(isLeft(up(robots, (other) => !group.has(other)))).toBe(false);
    }
  });
});

test('Maekawa asks fewer robots, and is stopped more often', () => {
  for (const robots of [13, 31]) {
    const sampling = { seed: 7, samples: 4000 };
    expect(maekawas(robots).size).toBeLessThan(majorities(robots).size);
    expect(shareLeft(maekawas(robots), robots, 0.3, sampling)).toBeLessThan(
      shareLeft(majorities(robots), robots, 0.3, sampling),
    );
  }
});

test('samples agree with the binomial distribution', () => {
  const [robots, down, samples] = [7, 0.3, 20_000];
  const { size } = majorities(robots);
  let choose = 1;
  let exact = 0;
  for (let count = 0; count <= robots; count += 1) {
    if (count >= size) exact += choose * (1 - down) ** count * down ** (robots - count);
    choose = (choose * (robots - count)) / (count + 1);
  }
  const deviation = Math.sqrt((exact * (1 - exact)) / samples);
  const sampled = shareLeft(majorities(robots), robots, down, { seed: 3, samples });
  expect(Math.abs(sampled - exact)).toBeLessThan(4 * deviation);
});
