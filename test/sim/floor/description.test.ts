/** floor.yaml, as docs/reference/floor.md describes it. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ConfigError } from '../../../firmware/index.ts';
import { type PadPlace, readDescription } from '../../../sim/floor/index.ts';
import { exampleFile } from '../../../tools/init/own-program.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';

const path = join(scratchFolder(), 'floor.yaml');

function read(text: string, pad: Partial<PadPlace> = {}) {
  writeFileSync(path, text);
  return readDescription(path, ['r1', 'r2'], [{ id: 'p1', ...pad }]);
}

test.each([
  ['sise: [4, 3]', /floor.yaml:1:1.*size/s],
  ['robot: { diameter: 24 }', /diameter.*1\.5/s],
  ['starts: { r3: { at: [1, 1] } }', /no robot r3.*r1, r2/s],
  ['starts: { r1: { at: [9, 1] } }', /r1 starts outside the room/],
  ['starts: { r1: { at: [1, 1] }, r2: { at: [1.1, 1] } }', /r2 starts on r1/],
  ['obstacles: [{ at: [2.4, 1], size: [1, 1] }]', /lane of p1 lies in an obstacle/],
  ['pins: { left: { dir: 4 }, right: { pwm: 6 } }', /pins.left needs either pwm or servo/],
  ['pins: { left: { pwm: 5 }, right: { pwm: 6 }, tape: { A9: [0, 0] } }', /A9/],
])('%s is refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test('a pad with a place needs a lane, and only in a described room', () => {
  expect(() => read('size: [4, 3]', { place: [1, 1] })).toThrow('p1 has a place, but no lane');
  expect(read('robot: { bumper: true }', { place: [100, 1] })).toEqual({ robot: { bumper: true } });
});

test('any edit of the example is read, or refused with a ConfigError', async () => {
  const example = readFileSync(exampleFile('johnny-five/floor.yaml'), 'utf8');
  const isRefused = (text: string): boolean => {
    try {
      return !read(text);
    } catch (error) {
      if (error instanceof ConfigError) return true;
      throw error;
    }
  };
  expect(isRefused(example)).toBe(false);
  const edits = fc.tuple(fc.nat(example.length), fc.nat(8), fc.string({ maxLength: 4 }));
  await fc.assert(
    fc.property(
      edits,
      ([at, length, text]) =>
        void isRefused(example.slice(0, at) + text + example.slice(at + length)),
    ),
    { seed: SEED },
  );
});
