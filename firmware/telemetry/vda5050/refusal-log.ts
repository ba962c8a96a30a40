/**
 * Logs refused messages with a rate limit: the first one immediately and later ones as a count, so
 * that invalid messages cannot flood the log.
 */

import { systemTimers, type Timers } from '../../platform/timer.ts';

export class RefusalLog {
  private readonly warn: (message: string) => void;
  private readonly quietMs: number;
  private readonly timers: Timers;
  private quiet: unknown = null;
  private suppressed = 0;

  constructor(warn: (message: string) => void, quietMs: number, timers: Timers = systemTimers) {
    this.warn = warn;
    this.quietMs = quietMs;
    this.timers = timers;
  }

  note(problem: string): void {
    if (this.quiet !== null) {
      this.suppressed += 1;
      return;
    }
    this.warn(problem);
    this.beQuiet();
  }

  close(): void {
    if (this.quiet !== null) this.timers.clearTimeout(this.quiet);
    this.quiet = null;
  }

  private beQuiet(): void {
    const onQuietEnd = () => {
      this.quiet = null;
      if (this.suppressed === 0) return;
      this.warn(`${this.suppressed} more rejected since the last warning`);
      this.suppressed = 0;
      this.beQuiet();
    };
    this.quiet = this.timers.setTimeout(onQuietEnd, this.quietMs, { unref: true });
  }
}
