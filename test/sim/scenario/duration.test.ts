import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatExactDuration } from '../../../sim/faults/duration.ts';
import { parseDuration, parseTime } from '../../../src/common/duration.ts';

test.each<[ms: number, text: string]>([
  [0, '0s'],
  [1, '1ms'],
  [999, '999ms'],
  [1000, '1s'],
  [12_500, '12.5s'],
  [90_000, '90s'],
  [600_000, '10m'],
  [7_200_000, '2h'],
  [123.456, '123.456ms'],
  [-3000, '-3s'],
  [1e-7, '0.0000001ms'],
  [1234.5678901234567, '1.2345678901234567s'],
])('%d ms is written as %s', (ms, text) => {
  expect(formatExactDuration(ms)).toBe(text);
  expect(parseTime(text)).toBe(ms);
});

test.each(['', '3', 's', '+3s', '--3s', '.5s', '3.s', '1e3s', '1:30'])(
  "'%s' is rejected as a duration",
  (text) => {
    expect(parseTime(text)).toBe(null);
  },
);

test('every duration survives formatting and parsing exactly', async () => {
  const numbers = fc.double({ noNaN: true, noDefaultInfinity: true }).map((ms) => ms + 0);
  await fc.assert(
    fc.property(numbers, (ms) => {
      expect(parseTime(formatExactDuration(ms))).toBe(ms);
    }),
  );
});

test('options accept the same durations as files', async () => {
  await fc.assert(
    fc.property(fc.double({ min: 1e-300, max: 1e300, noNaN: true }), (ms) => {
      expect(parseDuration(formatExactDuration(ms))).toBe(ms);
    }),
  );
});
