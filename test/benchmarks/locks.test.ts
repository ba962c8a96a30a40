/** What the benchmark of locks does without servers: it judges traces, counts bytes and compares figures. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { figure } from './figures.ts';
import { comparison, markdown } from './locks/comparison.ts';
import { GUARANTEES } from './locks/guarantees.ts';
import { type Line, overlaps, waits } from './locks/trace.ts';
import { bytesShown } from './locks/wire.ts';

/** `12 r1 enter` is a line at 12 ms. */
function trace(...lines: readonly string[]): Line[] {
  return lines.map((line) => {
    const [mono, from, event] = line.split(' ') as [string, string, string];
    return { mono: Number(mono), from, event };
  });
}

describe('mutual exclusion violations', () => {
  test('are found, in whatever order the traces are read', () => {
    const lines = trace('1 r1 enter', '4 r1 exit', '3 r2 enter', '5 r2 exit');
    expect(overlaps(lines)).toEqual(['r2 acquired the lock at 3.000 while r1 held it']);
  });

  test('are not reported if one holder leaves before the next enters', () => {
    expect(overlaps(trace('1 r1 enter', '2 r1 exit', '3 r2 enter', '4 r2 exit'))).toEqual([]);
  });

  test('are not reported if the first holder was killed', () => {
    const lines = trace('1 r1 enter', '9 r2 enter');
    expect(overlaps(lines)).toHaveLength(1);
    expect(overlaps([...lines, ...trace('2 r1 killed')])).toEqual([]);
  });
});

test('a wait lasts from the request until the lock is acquired', () => {
  const lines = trace('0 r1 ask', '1 r2 ask', '2 r1 enter', '3 r1 exit', '4 r1 ask', '8 r2 enter');
  expect(waits(lines)).toEqual([2, 7]);
});

test('the byte count sums both directions of all connections that ss lists', () => {
  const shown = [
    '0 0 127.0.0.1:1883 127.0.0.1:40000',
    '\t cubic rto:200 bytes_sent:1200 bytes_acked:1200 bytes_received:34 segs_out:9 lastsnd:5',
    '0 0 127.0.0.1:1883 127.0.0.1:40002',
    '\t cubic rto:200 bytes_received:6 segs_in:2', // has sent nothing yet
  ].join('\n');
  expect(bytesShown(shown)).toBe(1240);
});

test('other systems are compared with the first', () => {
  const column = (system: string, ms: number, each: number) => ({
    system,
    figures: [figure('hand-over', 'ms', [ms, ms, 99]), figure('fairness', '1', [each])],
  });
  const table = comparison([column('ours', 2, 1), column('slow', 50, 0.5), column('quick', 1, 1)]);
  expect(table.split('\n')).toEqual([
    '|               | ours | slow          | quick     |',
    '| ------------- | ---- | ------------- | --------- |',
    '| hand-over, ms | 2    | 50 (25×)      | 1 (0.50×) |',
    '| fairness      | 1    | 0.500 (0.50×) | 1 (1.0×)  |',
    '',
  ]);
});

test('the page has the table of guarantees that the benchmark prints', () => {
  const page = readFileSync(join(import.meta.dirname, '../../docs/algorithms/locks.md'), 'utf8');
  expect(page).toContain(markdown(GUARANTEES));
});
