/** What all bench commands share: the dialog with the operator, their outcomes, and waiting. */

import type { Clock, Timer } from '../../src/runtime/ports.ts';
import { type Answers, isAnswered, type PhysicalFacts, unconfirmedText } from '../cli/questions.ts';
import type { BoardFileRef } from './board-file.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { BenchReadings } from './boards/readings.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import type { WiredTurns } from './turn/wired-turns.ts';

export interface Dialog {
  print(text: string): void;
  /** Shows all readings, in answer to `read`. */
  show(readings: BenchReadings): void;
  /** Resolves to the next typed line, or to an empty string at the end of input. */
  ask(question: string): Promise<string>;
}

interface Asking {
  readonly dialog: Dialog;
  readonly answers: Answers;
  /** A person types the lines at a terminal. */
  readonly isAttended: boolean;
}

export type Outcome =
  { readonly ok: true } | { readonly ok: false; readonly text: string; readonly why: Failure };

/** Invalid request, invalid file, no link to the board, or the board did not react in time. */
export type Failure = 'usage' | 'config' | 'unreachable' | 'timeout';

export const DONE: Outcome = { ok: true };

export function failed(text: string, why: Failure): Outcome {
  return { ok: false, text, why };
}

/** Asks for confirmation, unless an option has given it. Returns a failure if declined, else null. */
export async function confirm(
  { dialog, answers, isAttended }: Asking,
  statement: string,
  facts: PhysicalFacts = {},
): Promise<Outcome | null> {
  if (isAnswered({ statement, facts }, answers)) return null;
  // A piped yes is no more a statement about a robot than --yes is.
  if (!isAttended && Object.keys(facts).length > 0)
    return failed(unconfirmedText({ statement: 'there is no terminal to ask on', facts }), 'usage');
  if ((await dialog.ask(`${statement} Type yes: `)).trim().toLowerCase() === 'yes') return null;
  return failed(unconfirmedText({ statement: 'you did not type yes', facts }), 'usage');
}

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
