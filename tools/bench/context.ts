/** The context shared by all bench commands, and a way to wait for a condition. */

import type { Clock, Timer } from '../../src/runtime/ports.ts';
import type { BoardFileRef } from './board-file.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import type { Asking } from './dialog.ts';
import type { WiredTurns } from './turn/wired-turns.ts';

export interface BenchContext<Bench = RobotBench | PadBench> extends Asking {
  readonly bench: Bench;
  readonly file: BoardFileRef;
  /** Absent for a pad. */
  readonly turns?: WiredTurns;
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
  /** Whether the operator has requested a stop since the command began. */
  isStopped(): boolean;
}

const POLL_INTERVAL_MS = 20;

/** Resolves to true as soon as `condition` holds, or to false on a timeout or a stop. */
export function waitFor(
  { clock, makeTimer, isStopped }: Pick<BenchContext, 'clock' | 'makeTimer' | 'isStopped'>,
  condition: () => boolean,
  withinMs: number,
): Promise<boolean> {
  const untilMs = clock.nowMs() + withinMs;
  return new Promise((resolve) => {
    const look = (): void => {
      const nowMs = clock.nowMs();
      if (condition()) resolve(true);
      else if (isStopped() || nowMs >= untilMs) resolve(false);
      else timer.set(Math.min(untilMs, nowMs + POLL_INTERVAL_MS));
    };
    const timer = makeTimer(look);
    look();
  });
}
