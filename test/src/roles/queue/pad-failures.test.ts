import { expect, test } from 'vitest';
import { EVERY_PAD, PadFailures } from '../../../../src/roles/queue/pad-failures.ts';

function failed(times: number, detectionMs = 1000): PadFailures {
  const failures = new PadFailures();
  for (let time = 0; time < times; time += 1) failures.noteFailure(0, detectionMs, 0);
  return failures;
}

test('the backoff starts at the detection time, and doubles up to eight times that', () => {
  const delays = [1, 2, 3, 4, 5, 6].map((times) => failed(times).backOff(0, 0)?.untilMs);
  expect(delays).toEqual([1000, 2000, 4000, 8000, 8000, 8000]);
  expect([999, 1000].map((nowMs) => failed(1).backOff(0, nowMs) !== null)).toEqual([true, false]);
});

test('the backoff is capped at 30 minutes', () => {
  expect(failed(2, 1_500_000).backOff(0, 0)).toEqual({ times: 2, untilMs: 1_800_000 });
});

test('a charge resets the backoff', () => {
  const failures = failed(3);
  failures.noteFailure(EVERY_PAD, 1000, 0);
  failures.noteSuccess(0);
  expect(failures.backOff(0, 1)).toBeNull();
  failures.noteFailure(0, 1000, 0);
  expect(failures.backOff(0, 1)).toEqual({ times: 1, untilMs: 1000 });
});

test('each pad has a separate backoff, unless the robot caused the failure', () => {
  const failures = failed(1);
  const ends = () => [0, 1, 2].map((pad) => failures.backOff(pad, 0)?.untilMs);
  failures.noteFailure(2, 5000, 0);
  expect(ends()).toEqual([1000, undefined, 5000]);
  failures.noteFailure(EVERY_PAD, 2000, 0);
  expect(ends()).toEqual([2000, 2000, 5000]);
});

test('a pad is suspect for longer after each failure, up to 12 hours', () => {
  expect([1, 2, 20].map((times) => failed(times).suspectUntilMs(0))).toEqual([
    16_000,
    64_000,
    12 * 3_600_000,
  ]);
});

test('a pad on which the robot has gained is not suspect', () => {
  const failures = failed(1);
  failures.noteFailure(0, 1000, 0, true);
  expect(failures.suspectUntilMs(0)).toBeNull();
});

test('the charge of another robot clears the suspicion only once', () => {
  const failures = failed(1);
  failures.noteOtherSuccess(0);
  expect(failures.suspectUntilMs(0)).toBeNull();
  failures.noteFailure(0, 1000, 0);
  failures.noteOtherSuccess(0);
  expect(failures.suspectUntilMs(0)).toBe(64_000);
});
