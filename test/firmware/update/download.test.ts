// Download requests stay within the window and the rate limit, and repeat only lost chunks.

import { expect, test } from 'vitest';
import { CHUNK_BYTES, type Range, WINDOW_BYTES } from '../../../firmware/update/chunk.ts';
import { Download } from '../../../firmware/update/download.ts';

const FAST = { bytesPerSecond: 1e12 };
const sum = (ranges: readonly Range[]) => ranges.reduce((bytes, range) => bytes + range.bytes, 0);

test('requests one window of whole chunks across several files', () => {
  const files = [
    { sha256: 'a', bytes: 1000, have: 1000 },
    { sha256: 'b', bytes: 50_000, have: 20_000 },
    { sha256: 'c', bytes: 10_000_000, have: 0 },
  ];
  const intake = new Download(files, 0, FAST);
  const first = intake.nextRequest(0)!;
  expect(first.anew).toBe(false);
  expect(first.ranges[0]).toEqual({ sha256: 'b', offset: 20_000, bytes: 30_000 });
  expect(first.ranges[1]!.bytes % CHUNK_BYTES).toBe(0);
  expect(sum(first.ranges)).toBeLessThanOrEqual(WINDOW_BYTES);
  expect(intake.nextRequest(1)).toBeNull();
  expect(intake.haveBytes).toBe(21_000);
});

test('requests more once half of the window has arrived', () => {
  const intake = new Download([{ sha256: 'a', bytes: 10 * WINDOW_BYTES, have: 0 }], 0, FAST);
  intake.nextRequest(0);
  for (let at = 0; at < WINDOW_BYTES / 2; at += CHUNK_BYTES) {
    expect(intake.nextRequest(1)).toBeNull();
    expect(intake.expects('a', at, CHUNK_BYTES)).toBe(true);
    intake.recordChunk('a', CHUNK_BYTES, 1);
  }
  const offset = WINDOW_BYTES;
  const bytes = WINDOW_BYTES / 2;
  expect(intake.nextRequest(1)).toEqual({ anew: false, ranges: [{ sha256: 'a', offset, bytes }] });
});

test('accepts only the next chunk of a file', () => {
  const intake = new Download([{ sha256: 'a', bytes: 100, have: 10 }], 0, FAST);
  intake.nextRequest(0);
  expect(intake.expects('a', 0, 10)).toBe(false);
  expect(intake.expects('a', 20, 10)).toBe(false);
  expect(intake.expects('b', 10, 10)).toBe(false);
  expect(intake.expects('a', 10, 91)).toBe(false);
  expect(intake.expects('a', 10, 90)).toBe(true);
});

test('requests missing chunks again, with a growing backoff', () => {
  const intake = new Download([{ sha256: 'a', bytes: 100, have: 0 }], 0, FAST);
  const times: number[] = [];
  for (let nowMs = 0; nowMs < 60_000; nowMs += 10) {
    const asked = intake.nextRequest(nowMs);
    if (asked === null) continue;
    expect(asked.anew).toBe(times.length > 0);
    times.push(nowMs);
  }
  expect(times.slice(0, 6)).toEqual([0, 2000, 6000, 14_000, 29_000, 44_000]);
  intake.recordChunk('a', 50, 60_000);
  expect(intake.nextRequest(61_990)).toBeNull();
  expect(intake.nextRequest(62_000)).toEqual({
    anew: true,
    ranges: [{ sha256: 'a', offset: 50, bytes: 50 }],
  });
});

test('stays within the rate limit', () => {
  const options = { bytesPerSecond: 100_000 };
  const intake = new Download([{ sha256: 'a', bytes: 5_000_000, have: 0 }], 0, options);
  let had = 0;
  for (let nowMs = 0; nowMs < 20_000; nowMs += 100) {
    for (const range of intake.nextRequest(nowMs)?.ranges ?? []) {
      had += range.bytes;
      intake.recordChunk('a', range.bytes, nowMs);
    }
  }
  expect(had).toBeGreaterThan(1_500_000);
  expect(had).toBeLessThan(2_000_000 + WINDOW_BYTES);
});

test('an unanswered request is repeated with fewer ranges, in case it was too large', () => {
  const files = Array.from({ length: 100 }, (_, at) => ({ sha256: `${at}`, bytes: 10, have: 0 }));
  const download = new Download(files, 0, FAST);
  const counts = [0, 1, 2, 3, 4].map((turn) => download.nextRequest(turn * 20_000)!.ranges.length);
  expect(counts).toEqual([64, 32, 16, 8, 8]);
});
