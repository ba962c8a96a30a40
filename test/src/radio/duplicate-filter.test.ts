import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DuplicateFilter } from '../../../src/radio/duplicate-filter.ts';
import { SEED } from '../../support/seed.ts';

const frame = (number: number) => Uint8Array.of(1, number >> 8, number & 255, 9);

test('a frame passes as often as the link with the most copies delivered it', () => {
  const arrivals = fc.array(fc.tuple(fc.nat(2), fc.nat(4)), { maxLength: 60 });
  fc.assert(
    fc.property(arrivals, (list) => {
      const filter = new DuplicateFilter(3);
      const passed = list.filter(([link, number]) => filter.isFirstCopy(link, frame(number), 0));
      for (const number of [0, 1, 2, 3, 4]) {
        const copies = [0, 1, 2].map(
          (link) => list.filter(([on, which]) => on === link && which === number).length,
        );
        expect(passed.filter(([, which]) => which === number)).toHaveLength(Math.max(...copies));
      }
    }),
    { seed: SEED },
  );
});

test('a damaged copy does not suppress the real frame', () => {
  const filter = new DuplicateFilter(2);
  const real = Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
  for (let at = 0; at < real.length; at += 1) filter.isFirstCopy(0, real.with(at, 0), 0);
  expect(filter.isFirstCopy(1, real, 0)).toBe(true);
});

test('a copy that is 29 s late is dropped, also across a change of generation', () => {
  const filter = new DuplicateFilter(2);
  filter.isFirstCopy(0, frame(0), 0);
  filter.isFirstCopy(0, frame(1), 29_000);
  expect(filter.isFirstCopy(1, frame(1), 58_000)).toBe(false);
});

test('a frame is forgotten after a minute, or after a flood', () => {
  const quiet = new DuplicateFilter(2);
  quiet.isFirstCopy(0, frame(0), 0);
  expect(quiet.isFirstCopy(1, frame(0), 60_000)).toBe(true);

  const flooded = new DuplicateFilter(2);
  for (let number = 0; number < 10_000; number += 1) flooded.isFirstCopy(0, frame(number), 0);
  expect(flooded.isFirstCopy(1, frame(0), 0)).toBe(true);
  expect(flooded.isFirstCopy(1, frame(9999), 0)).toBe(false);
});
