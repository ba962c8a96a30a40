import fc from 'fast-check';
import { expect, test } from 'vitest';
import { changedLines } from '../../../../tools/flash/base/changed-lines.ts';

const text = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 8 });

function commonLength(from: readonly string[], to: readonly string[]): number {
  if (from.length === 0 || to.length === 0) return 0;
  if (from[0] === to[0]) return 1 + commonLength(from.slice(1), to.slice(1));
  return Math.max(commonLength(from.slice(1), to), commonLength(from, to.slice(1)));
}

test('the unchanged lines are a longest common subsequence', () => {
  const property = fc.property(text, text, (from, to) => {
    const changed = changedLines(from, to);
    const kept = (lines: string[], side: string): string[] =>
      lines.filter((_, at) => !changed.some(({ sign, index }) => sign === side && index === at));
    expect(kept(from, '-')).toEqual(kept(to, '+'));
    expect(kept(from, '-')).toHaveLength(commonLength(from, to));
  });
  fc.assert(property, { numRuns: 500 });
});

test('long texts are compared only at their ends', () => {
  const lines = (mark: string): string[] =>
    Array.from({ length: 50_000 }, (_, at) => (at === 1 || at === 40_000 ? mark : `${at}`));
  const changed = changedLines(lines('a'), lines('b'));
  expect([changed.length, changed[0], changed.at(-1)]).toEqual([
    80_000,
    { sign: '-', index: 1 },
    { sign: '+', index: 40_000 },
  ]);
});
