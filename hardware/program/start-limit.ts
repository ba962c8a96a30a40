/** The two time limits on the start of a program. */

import { START_WITHIN_MS } from '../../src/roles/index.ts';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';

/** Python with a few libraries takes a second or two to start on a small computer. */
const STARTUP_TIMEOUT_MS = 4000;

/** Waits for a program's first report, with a timeout so that the member starts regardless. */
export function waitForStartup({ clock, makeTimer }: TimePorts): {
  over: Promise<void>;
  heard(): void;
} {
  const { promise: over, resolve } = Promise.withResolvers<void>();
  const timer = makeTimer(resolve);
  timer.set(clock.nowMs() + STARTUP_TIMEOUT_MS);
  const heard = (): void => {
    timer.set(null);
    resolve();
  };
  return { over, heard };
}

/** Whether a program is still starting, which is no fault until its time is up. */
export class StartLimit {
  isStarting = true;
  private readonly timer: Timer;

  /** `onOverdue` is called if no program has connected or reported in time. */
  constructor(ports: TimePorts, onOverdue: () => void) {
    this.timer = ports.makeTimer(() => {
      this.isStarting = false;
      onOverdue();
    });
    this.timer.set(ports.clock.nowMs() + START_WITHIN_MS);
  }

  /** From now on, the program's session watches the time, and allows more to one that prints. */
  cancel(): void {
    this.timer.set(null);
  }

  set(isStarting: boolean): void {
    this.cancel();
    this.isStarting = isStarting;
  }
}
