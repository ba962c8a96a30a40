/**
 * Runs emulated boards in real time by advancing them every few milliseconds.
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
}

const EVERY_MS = 2;
/** The longest stall that the boards catch up on. */
const MAX_CATCH_UP_MS = 100;

export class Pacer {
  /** The total time that the boards have missed. */
  missedMs = 0;
  private readonly options: PacerOptions;
  private paced: Paced | null = null;
  /** The time that it was last advanced to. Its own clock may be slightly ahead. */
  private livedMs = 0;
  private lastMs: number;
  private isClosed = false;

  constructor(options: PacerOptions) {
    this.options = options;
    this.lastMs = options.timeline.nowMs;
  }

  /** Starts running the boards from their current time. Call once. */
  add(paced: Paced): void {
    this.catchUp();
    this.paced = paced;
    this.livedMs = paced.nowMs;
    this.tick();
  }

  /** Advances the boards to the present, for example before a byte is delivered. */
  catchUp(): void {
    const { nowMs } = this.options.timeline;
    const passedMs = nowMs - this.lastMs;
    const givenMs = Math.min(passedMs, MAX_CATCH_UP_MS);
    this.missedMs += passedMs - givenMs;
    this.lastMs = nowMs;
    this.livedMs += givenMs;
    if (!this.isClosed) this.paced?.advance(this.livedMs);
  }

  /** Stops the boards permanently. */
  close(): void {
    this.isClosed = true;
  }

  private tick(): void {
    if (this.isClosed) return;
    const { timeline, everyMs = EVERY_MS } = this.options;
    this.catchUp();
    timeline.at(timeline.nowMs + everyMs, () => this.tick());
  }
}
