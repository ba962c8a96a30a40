/** The context shared by all bench commands, and a way to wait for a condition. */

import type { Alarm, Clock } from '../../src/runtime/ports.ts';
import type { BoardOnDisk } from './board-on-disk.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import type { Talk } from './talk.ts';

export interface Ground<Bench = RobotBench | PadBench> {
  readonly bench: Bench;
  readonly talk: Talk;
  readonly file: BoardOnDisk;
  /** Skips the confirmation before motors or the relay are switched on (--yes). */
  readonly isSure: boolean;
  readonly clock: Clock;
  makeAlarm(ring: () => void): Alarm;
  /** Whether the operator has requested a stop since the command began. */
  isStopped(): boolean;
}

const LOOK_EVERY_MS = 20;

/** Resolves to true as soon as `condition` holds, or to false on a timeout or a stop. */
export function waitFor(
  { clock, makeAlarm, isStopped }: Pick<Ground, 'clock' | 'makeAlarm' | 'isStopped'>,
  condition: () => boolean,
  withinMs: number,
): Promise<boolean> {
  const untilMs = clock.nowMs() + withinMs;
  return new Promise((resolve) => {
    const look = (): void => {
      const nowMs = clock.nowMs();
      if (condition()) resolve(true);
      else if (isStopped() || nowMs >= untilMs) resolve(false);
      else alarm.set(Math.min(untilMs, nowMs + LOOK_EVERY_MS));
    };
    const alarm = makeAlarm(look);
    look();
  });
}
