import { expect, test } from 'vitest';
import type { DecodedFrame } from '../../../../sim/tour/baselines/frame.ts';
import { Link, type LinkOptions } from '../../../../sim/tour/baselines/link.ts';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';

const FRAME_MS = 10;
const ROBOTS = 50;

function linkOn(schedule: Schedule, options: Pick<LinkOptions, 'self' | 'send' | 'random'>): Link {
  return new Link({
    robots: ROBOTS,
    frameMs: FRAME_MS,
    retryMs: 5 * FRAME_MS,
    tries: 12,
    deliver: () => {},
    after: (delayMs, act) => schedule.after(delayMs, act),
    ...options,
  });
}

test('two senders that have collided retry at different times', () => {
  const schedule = new Schedule();
  const stream = new RandomStream(1, 'links');
  const saidMs = [0, 1].map((self) => {
    const times: number[] = [];
    const random = (): number => stream.between(0, 1);
    linkOn(schedule, { self, random, send: () => times.push(schedule.nowMs) }).send([2], 1, []);
    return times;
  });
  schedule.run(20 * FRAME_MS);
  expect(saidMs[0]![0]).toBe(saidMs[1]![0]);
  expect(Math.abs(saidMs[0]![1]! - saidMs[1]![1]!)).toBeGreaterThan(FRAME_MS);
});

test.each([
  { address: 40, frames: 3 },
  { address: null, frames: 40 },
])('robot 40 acknowledges a frame for $address after $frames frames', ({ address, frames }) => {
  const schedule = new Schedule();
  const saidMs: number[] = [];
  const send = (): void => void saidMs.push(schedule.nowMs);
  const letter: DecodedFrame = { from: 0, boot: 1, sequence: 1, address, kind: 1, parts: [1, []] };
  linkOn(schedule, { self: 40, random: () => 0, send }).hear(letter);
  schedule.run(1000 * FRAME_MS);
  expect(saidMs).toEqual([frames * FRAME_MS]);
});
