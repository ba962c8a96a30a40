/** Waits for a program's first report, with a timeout so that the member starts regardless. */

import type { Clock, Timer } from '../../src/runtime/ports.ts';

/** Python with a few libraries takes a second or two to start on a small computer. */
const STARTUP_TIMEOUT_MS = 4000;

export class StartupWait {
  /** Resolves on the first report, or on timeout. */
  readonly over: Promise<void>;
  private readonly timer: Timer;
  private end = () => {};

  constructor({ clock, makeTimer }: { clock: Clock; makeTimer(fire: () => void): Timer }) {
    this.over = new Promise((resolve) => {
      this.end = resolve;
    });
    this.timer = makeTimer(() => this.end());
    this.timer.set(clock.nowMs() + STARTUP_TIMEOUT_MS);
  }

  heard(): void {
    this.timer.set(null);
    this.end();
  }
}
