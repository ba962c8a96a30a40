/** Waits for a program's first report, with a timeout so that the member starts regardless. */

import type { Alarm, Clock } from '../../src/runtime/ports.ts';

/** Python with a few libraries takes a second or two to start on a small computer. */
const PATIENCE_MS = 4000;

export class PatientStart {
  /** Resolves on the first report, or on timeout. */
  readonly over: Promise<void>;
  private readonly alarm: Alarm;
  private end = () => {};

  constructor({ clock, makeAlarm }: { clock: Clock; makeAlarm(ring: () => void): Alarm }) {
    this.over = new Promise((resolve) => {
      this.end = resolve;
    });
    this.alarm = makeAlarm(() => this.end());
    this.alarm.set(clock.nowMs() + PATIENCE_MS);
  }

  heard(): void {
    this.alarm.set(null);
    this.end();
  }
}
