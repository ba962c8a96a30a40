/** Boards in real time, on a fake clock. */

import { expect, it } from 'vitest';
import { Pacer } from '../../../../../sim/emulators/board/mcu/pace.ts';
import { drainPromises, FakeClock } from '../../../../support/clock.ts';

/** Instructions end a little later than asked. */
class Board {
  nowMs: number;
  readonly stepsMs: number[] = [];

  constructor(nowMs = 0) {
    this.nowMs = nowMs;
  }

  advance(toMs: number): void {
    this.stepsMs.push(toMs - this.nowMs);
    this.nowMs = toMs + 0.0001;
  }
}

it('the pacer advances boards every few milliseconds without drifting', async () => {
  const time = new FakeClock(drainPromises);
  const pace = new Pacer({ timeline: time.timeline });
  const board = new Board(500);
  pace.add(board);
  await time.pass(10_000);
  expect(board.nowMs).toBeCloseTo(10_500, 2);
  expect(Math.max(...board.stepsMs)).toBeLessThan(2.01);
});

it('the pacer advances boards immediately on request', async () => {
  const time = new FakeClock(drainPromises);
  const pace = new Pacer({ timeline: time.timeline, everyMs: 50 });
  const board = new Board();
  pace.add(board);
  await time.pass(20);
  pace.catchUp();
  expect(board.nowMs).toBeCloseTo(20, 2);
});

it('the pacer skips the time during which the process was stalled', async () => {
  const time = new FakeClock(drainPromises);
  const pace = new Pacer({ timeline: time.timeline });
  const board = new Board();
  pace.add(board);
  await time.pass(1000);
  await time.freeze(5000);
  expect(board.nowMs).toBeCloseTo(1100, 0);
  expect(pace.missedMs).toBeCloseTo(4900, 0);
  await time.pass(1000);
  expect(board.nowMs).toBeCloseTo(2100, 0);
});

it('a closed pacer advances nothing, and leaves no timer', async () => {
  const time = new FakeClock(drainPromises);
  const pace = new Pacer({ timeline: time.timeline });
  const first = new Board();
  pace.add(first);
  await time.pass(200);
  expect(first.nowMs).toBeCloseTo(200, 2);
  pace.close();
  await time.pass(100);
  expect(first.nowMs).toBeCloseTo(200, 2);
  expect(time.pending).toBe(0);
});
