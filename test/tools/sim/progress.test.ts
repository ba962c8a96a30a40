/** What a terminal shows while runs go on. */

import { stripVTControlCharacters } from 'node:util';
import { afterEach, expect, test, vi } from 'vitest';
import { progressOn } from '../../../tools/sim/progress.ts';

afterEach(() => vi.useRealTimers());

function shown(isTTY: boolean, afterMs: number, done: number): string {
  vi.useFakeTimers({ toFake: ['performance'] });
  const written: string[] = [];
  const stream = { isTTY, write: (text: string) => written.push(text) };
  const progress = progressOn(stream as unknown as NodeJS.WriteStream);
  vi.advanceTimersByTime(afterMs);
  progress.show(done, 100, 0);
  return written.join('');
}

const visible = (text: string): string => stripVTControlCharacters(text).trim();

test('the remaining time is estimated from the completed runs', () => {
  expect(visible(shown(true, 2000, 25))).toMatchInlineSnapshot(
    `"[######..................] 25 of 100 runs, 6 s left"`,
  );
  expect(visible(shown(true, 60_000, 25))).toMatchInlineSnapshot(
    `"[######..................] 25 of 100 runs, 3 min left"`,
  );
});

test('there is no estimate before the first run has finished', () => {
  expect(visible(shown(true, 2000, 0))).toMatchInlineSnapshot(
    `"[........................] 0 of 100 runs"`,
  );
});

test('no progress is printed without a terminal', () => {
  expect(shown(false, 2000, 25)).toBe('');
});

test('a single long run shows its share', () => {
  const written: string[] = [];
  const stream = { isTTY: true, write: (text: string) => written.push(text) };
  progressOn(stream as unknown as NodeJS.WriteStream).step('simulating', 0.5);
  expect(visible(written.join(''))).toBe('[############............] simulating: 50 %');
});
