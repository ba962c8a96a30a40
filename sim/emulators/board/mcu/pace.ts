/**
 * Runs emulated boards in real time by advancing each one every few milliseconds.
 *
 * If the process stalls (stopped, or short of CPU), the boards do not catch up. They never see the
 * missed time, so bytes that a host sent meanwhile still arrive on time.
 */

import type { Timeline } from '../../../../src/radio/timeline.ts';

/** Anything with its own clock that advances on demand: an Arduino, or a whole world. */
interface Paced {
  readonly nowMs: number;
  advance(toMs: number): void;
}

interface PacerOptions {
  readonly timeline: Timeline;
  /** The interval between advances, which is also the latency of bytes. */
  readonly everyMs?: number;
  /** The longest stall that the boards catch up on. */
  readonly maxCatchUpMs?: number;
}

const EVERY_MS = 2;
const MAX_CATCH_UP_MS = 100;

export class Pacer {
  /** The total time that the boards have missed. */
  missedMs = 0;
  /** The time that each board was last advanced to. Its own clock may be slightly ahead. */
  private readonly boards = new Map<Paced, number>();
  private readonly timeline: Timeline;
  private readonly everyMs: number;
  private readonly maxCatchUpMs: number;
  private lastMs: number;
  private running = false;
  private closed = false;

  constructor({ timeline, everyMs = EVERY_MS, maxCatchUpMs = MAX_CATCH_UP_MS }: PacerOptions) {
    this.timeline = timeline;
    this.everyMs = everyMs;
    this.maxCatchUpMs = maxCatchUpMs;
    this.lastMs = timeline.nowMs;
  }

  /** Starts running a board from its current time. */
  add(board: Paced): void {
    this.catchUp();
    this.boards.set(board, board.nowMs);
    if (!this.running) this.tick();
  }

  /** Pauses a board. */
  remove(board: Paced): void {
    this.boards.delete(board);
  }

  /** Advances all boards to the present, for example before a byte is delivered. */
  catchUp(): void {
    const { nowMs } = this.timeline;
    const passedMs = nowMs - this.lastMs;
    const givenMs = Math.min(passedMs, this.maxCatchUpMs);
    this.missedMs += passedMs - givenMs;
    this.lastMs = nowMs;
    for (const [board, livedMs] of this.boards) {
      this.boards.set(board, livedMs + givenMs);
      board.advance(livedMs + givenMs);
    }
  }

  /** Stops all boards permanently. */
  close(): void {
    this.closed = true;
    this.boards.clear();
  }

  private tick(): void {
    this.running = this.boards.size > 0 && !this.closed;
    if (!this.running) return;
    this.catchUp();
    this.timeline.at(this.timeline.nowMs + this.everyMs, () => this.tick());
  }
}
