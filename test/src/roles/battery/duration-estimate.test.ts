/** How long something takes: in the middle, at most, and not by a single odd case. */
import { expect, it } from 'vitest';
import {
  addDuration,
  longestMs,
  typicalMs,
  UNKNOWN_DURATION,
} from '../../../../src/roles/battery/duration-estimate.ts';

const seen = (...times: number[]) => times.reduce(addDuration, UNKNOWN_DURATION);

it('there is no estimate before the first sample', () => {
  expect([typicalMs(UNKNOWN_DURATION), longestMs(UNKNOWN_DURATION)]).toEqual([null, null]);
});

it('the first sample is used as the estimate, with a margin', () => {
  expect([typicalMs(seen(1000)), longestMs(seen(1000))]).toEqual([1000, 1500]);
});

it('the margin shrinks as the samples become more consistent', () => {
  const steady = seen(...new Array(30).fill(1000));
  expect(typicalMs(steady)).toBe(1000);
  expect(longestMs(steady)! - 1000).toBeLessThan(1);
  const spread = seen(...Array.from({ length: 60 }, (_, index) => (index % 2 ? 500 : 1500)));
  expect(longestMs(spread)).toBeGreaterThan(1600);
});

it('an outlier is capped at twice the longest duration', () => {
  const known = seen(...new Array(30).fill(1000));
  expect(typicalMs(addDuration(known, 1e9))).toBeCloseTo(1250, 0);
});

it('the estimate adapts to a slowdown within a few samples', () => {
  expect(typicalMs(seen(...new Array(10).fill(1000), ...new Array(15).fill(3000)))).toBeGreaterThan(
    2900,
  );
});
