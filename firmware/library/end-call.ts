/** Ends a function of the program, together with everything that it has started. */

import type { Clock } from '../../src/runtime/ports.ts';
import type { Belongings } from './belongings.ts';

/** The time in which a function must end by itself. The Python module has the same times. */
const GRACE_MS = 500;
/** The same for one that is in `uninterrupted`, or has been asleep since the interruption. */
const LONGEST_MS = 3000;
/** After the cut, a function needs this time to notice that its processes have been killed. */
const AFTER_CUT_MS = 300;
/** A function that has not ended may switch the motors on again. */
const REPEAT_STOP_MS = 100;
const POLL_MS = 20;

export interface Call {
  readonly name: string;
  readonly belongings: Belongings;
  /** Resolves when the function has returned or thrown, and is null from then on. */
  running: Promise<void> | null;
}

export interface EndPorts {
  readonly clock: Clock;
  /** Waits for `ms`, or until `done` resolves. */
  wait(ms: number, done?: Promise<void> | null): Promise<void>;
  repeatStop(): void;
  warn(text: string): void;
  /** Only the end of the program can end the call. */
  onStuck(reason: string): void;
}

/** Resolves to whether anything was left after this tick, and so may have driven since. */
export async function endCall(call: Call, ports: EndPorts): Promise<boolean> {
  const { name, belongings } = call;
  const { activity, processes, timers, workers, immediates } = belongings;
  const startMs = ports.clock.nowMs();
  const onCleared = (line: string): void =>
    ports.warn(`the timer of ${line} has ended with ${name}(); to keep it, use background()`);
  let [graceEndMs, stoppedAtMs] = [startMs + GRACE_MS, startMs];
  let cutAtMs: number | null = null;
  for (let hasWaited = false; ; hasWaited = true) {
    const nowMs = ports.clock.nowMs();
    const isMarked = cutAtMs === null && belongings.uninterrupted > 0;
    const isAsleep = !!call.running && timers.size > 0 && belongings.activity === activity;
    if (isMarked || isAsleep) graceEndMs = Math.min(nowMs + GRACE_MS, startMs + LONGEST_MS);
    if (nowMs >= graceEndMs) cutAtMs ??= nowMs;
    if (cutAtMs !== null || !isMarked) {
      // A running function may need its timers in order to notice its signal.
      if (cutAtMs !== null || !call.running) belongings.clear(onCleared);
      const hasProcesses = processes.end(cutAtMs === null ? 'SIGTERM' : 'SIGKILL');
      if (!call.running && !hasProcesses && workers.size + immediates.size === 0) return hasWaited;
    }
    if (cutAtMs !== null && nowMs >= cutAtMs + AFTER_CUT_MS)
      ports.onStuck(
        call.running
          ? `${name}() does not return; it must honor its signal`
          : `${name}() has started something that does not end; end it, or use background()`,
      );
    if (nowMs >= stoppedAtMs + REPEAT_STOP_MS) {
      stoppedAtMs = nowMs;
      ports.repeatStop();
    }
    await ports.wait(POLL_MS, call.running);
  }
}
