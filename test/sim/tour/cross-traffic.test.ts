import { expect, test } from 'vitest';
import { CrossTraffic } from '../../../sim/tour/cross-traffic.ts';
import { Schedule } from '../../../sim/world/schedule.ts';

const FRAME_MS = 0.72;
const TRANSMISSION = { number: 0, from: 0, bytes: new Uint8Array(40), startMs: 0, endMs: 0 };

/** Waits of small frames that come every 1.7 ms. */
function waits(load: number, priority: boolean): number[] {
  const schedule = new Schedule();
  const traffic = new CrossTraffic({ schedule, seed: 5, frameMs: FRAME_MS, load, priority });
  return Array.from({ length: 100_000 }, (_, index) => {
    schedule.run(1.7 * index);
    return traffic.fraction('delay', TRANSMISSION, 1) * traffic.impairments.lateMs;
  });
}

const mean = (values: readonly number[]) =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

// Pollaczek and Khinchine: the mean wait for a server that takes the same time for each, rho S / 2 (1 - rho).
test.each([0.3, 0.7])('the mean FIFO delay at load %d matches queueing theory', (load) => {
  const expected = (load * FRAME_MS) / (2 * (1 - load));
  expect(mean(waits(load, false)) / expected).toBeCloseTo(1, 1);
});

test.each([false, true])('no small frame overtakes another one (priority: %s)', (priority) => {
  const schedule = new Schedule();
  const traffic = new CrossTraffic({ schedule, seed: 6, frameMs: FRAME_MS, load: 0.7, priority });
  let lastMs = 0;
  for (let index = 1; index < 10_000; index += 1) {
    schedule.run(0.01 * index);
    const lateMs = traffic.fraction('delay', TRANSMISSION, 1) * traffic.impairments.lateMs;
    expect(schedule.nowMs + lateMs).toBeGreaterThan(lastMs);
    lastMs = schedule.nowMs + lateMs;
  }
});

// What is left of the frame on the wire: none is there for 1 - rho of the time, else half of it in the mean.
test.each([0.3, 0.7])('with priority at load %d, the delay is at most one frame', (load) => {
  const all = waits(load, true);
  expect(Math.max(...all)).toBeLessThan(FRAME_MS);
  expect(mean(all) / ((load * FRAME_MS) / 2)).toBeCloseTo(1, 1);
});
