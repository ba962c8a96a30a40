/** Whether a program is still starting, which is no fault until its time is up. */

import { START_WITHIN_MS } from '../../src/roles/index.ts';
import type { Clock, Timer } from '../../src/runtime/ports.ts';

export class StartLimit {
  isStarting = true;
  private readonly timer: Timer;

  /** `onOverdue` is called if no program has connected or reported in time. */
  constructor(ports: { clock: Clock; makeTimer(fire: () => void): Timer }, onOverdue: () => void) {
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
