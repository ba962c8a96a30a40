/**
 * Warns when bytes keep arriving but contain no frame. Usually the port's baud rate differs from
 * the module's, or another system uses the channel.
 */

import type { Timeline } from '../../../src/radio/timeline.ts';

/** A few frames' worth. Less may be noise on an idle channel. */
const ENOUGH_BYTES = 200;
/** Longer than a burst from another system. */
const LONG_MS = 10_000;
/** After a silence this long, the count starts again. */
const FORGET_MS = 60_000;

export const NO_FRAMES = 'bytes come, and no frame in them: is the baud rate right?';

export class BaudWatch {
  private readonly timeline: Timeline;
  private readonly tell: (text: string) => void;
  private bytes = 0;
  private sinceMs = 0;
  private lastMs = 0;
  private told = false;

  /** The callback is called at most once between two frames. */
  constructor(timeline: Timeline, tell: (text: string) => void) {
    this.timeline = timeline;
    this.tell = tell;
  }

  came(bytes: number): void {
    const { nowMs } = this.timeline;
    if (nowMs - this.lastMs > FORGET_MS) this.bytes = 0;
    if (this.bytes === 0) this.sinceMs = nowMs;
    this.lastMs = nowMs;
    this.bytes += bytes;
    if (this.told || this.bytes < ENOUGH_BYTES || nowMs - this.sinceMs < LONG_MS) return;
    this.told = true;
    this.tell(NO_FRAMES);
  }

  frame(): void {
    this.bytes = 0;
    this.told = false;
  }
}
