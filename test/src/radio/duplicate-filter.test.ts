import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DuplicateFilter } from '../../../src/radio/duplicate-filter.ts';
import { SEED } from '../../support/seed.ts';

const frame = (number: number) => Uint8Array.of(1, number >> 8, number & 255, 9);

test('a frame passes as often as the link with the most copies delivered it, up to three', async () => {
  const arrivals = fc.array(fc.tuple(fc.nat(2), fc.nat(4)), { maxLength: 40 });
  await fc.assert(
    fc.property(arrivals, (list) => {
      const filter = new DuplicateFilter(3);
      const passed = list.filter(([link, number]) => filter.isFirstCopy(link, frame(number), 0));
      for (const number of [0, 1, 2, 3, 4]) {
        const copies = [0, 1, 2].map(
          (link) => list.filter(([on, which]) => on === link && which === number).length,
        );
        const [most, { length }] = [
          Math.max(...copies),
          passed.filter(([, one]) => one === number),
        ];
        if (most <= 3) expect(length).toBe(most);
        else expect(length).toBeGreaterThanOrEqual(most);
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

test('a link that takes over suppresses at most three identical retries', () => {
  const filter = new DuplicateFilter(2);
  for (let retry = 0; retry < 100; retry += 1) filter.isFirstCopy(0, frame(0), retry);
  const passed = [0, 1, 2, 3].map(() => filter.isFirstCopy(1, frame(0), 100));
  expect(passed).toEqual([false, false, false, true]);
});

test('a flood on one link does not displace the frames of another', () => {
  const filter = new DuplicateFilter(3);
  filter.isFirstCopy(0, frame(0), 0);
  for (let number = 1; number < 20_000; number += 1) filter.isFirstCopy(1, frame(number), 0);
  expect(filter.isFirstCopy(2, frame(0), 0)).toBe(false);
});

test('the backlog of a link that was disconnected for an hour is dropped, but only once', () => {
  const filter = new DuplicateFilter(2);
  for (let second = 0; second < 3600; second += 1) {
    filter.isFirstCopy(0, frame(second), second * 1000);
    if (second === 59) filter.noteDisconnect(1, 59_000);
  }
  const backlog = Array.from({ length: 30 }, (_, at) => frame(45 + at));
  expect(backlog.filter((late) => filter.isFirstCopy(1, late, 3_600_000))).toEqual([]);
  expect(filter.isFirstCopy(1, frame(59), 3_600_000)).toBe(true);
});
