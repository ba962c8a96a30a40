import { expect, test } from 'vitest';
import {
  alignColumns,
  errorMessage,
  formatBytes,
  formatCount,
  formatDuration,
  formatPercent,
  formatSeconds,
  formatWholeSeconds,
  plural,
} from '../../../src/common/format.ts';

test('only a count of one is singular', () => {
  expect([0, 1, 2].map((count) => plural(count, 'pad'))).toEqual(['0 pads', '1 pad', '2 pads']);
  expect(plural(2, 'battery', 'batteries')).toBe('2 batteries');
});

test('numbers are rounded to the requested precision', () => {
  expect(formatCount(1_234_567)).toBe('1,234,567');
  expect([formatSeconds(1500, 2), formatSeconds(1500, 0)]).toEqual(['1.50 s', '2 s']);
  expect([formatPercent(0.426), formatPercent(0.1, 2)]).toEqual(['43 %', '10 %']);
  expect(formatPercent(0.00125, 3)).toBe('0.125 %');
});

test('a size takes the largest unit that it reaches', () => {
  expect([999, 1000, 1e6, 2.5e9].map(formatBytes)).toEqual(['999 B', '1.0 kB', '1.0 MB', '2.5 GB']);
});

test('any thrown value has a message', () => {
  expect([new Error('full'), 'text', null].map(errorMessage)).toEqual(['full', 'text', 'null']);
});

test('columns are as wide as their widest cell, without trailing spaces', () => {
  const rows = [['id', 'charges', 'state'], ['robot1', '7', 'ok'], ['p1']];
  expect(alignColumns(rows, (column) => column === 1)).toEqual([
    'id      charges  state',
    'robot1        7  ok',
    'p1',
  ]);
});

test('a count in a plural has thousands separators', () => {
  expect([plural(999, 'run'), plural(12_345, 'run')]).toEqual(['999 runs', '12,345 runs']);
});

test.each([
  [0.2, '0 s'],
  [250.4, '250 ms'],
  [999.6, '1 s'],
  [-2540, '-2.5 s'],
  [45_400, '45 s'],
  [59_600, '1 min'],
  [597_550, '9 min 58 s'],
  [5_400_000, '90 min'],
  [7_199_000, '2 h'],
  [41_838_975, '11 h 37 min'],
  [86_400_000, '24 h'],
  [273_600_000, '3 d 4 h'],
])('a duration of %d ms reads %s', (ms, text) => {
  expect(formatDuration(ms)).toBe(text);
});

test('an upper bound is rounded up, and a running time is rounded down', () => {
  expect(formatDuration(601_000, Math.ceil)).toBe('11 min');
  expect(formatWholeSeconds(659_000)).toBe('10 min');
  expect([-900, 250, 2400].map(formatWholeSeconds)).toEqual(['0 s', '0 s', '2 s']);
});
