/** What all bench commands share: the dialog with the operator, outcomes, waiting, and sequences. */

import type { LedPattern } from '../../hardware/drivers/led-patterns.ts';
import { formatSeconds, plural } from '../../src/common/format.ts';
import type { Clock, Timer } from '../../src/runtime/ports.ts';
import { type Answers, isAnswered, type PhysicalFacts, unconfirmedText } from '../cli/questions.ts';
import type { BoardFileRef } from './board-file.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { BenchReadings } from './boards/readings.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import type { WiredTurns } from './turn/turns.ts';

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

export function lostLink({ bench }: BenchContext): Outcome {
  return failed(bench.readings().board.reason ?? 'lost the connection to the board', 'unreachable');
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

/** The time in which a contact shows the result of a step. */
export const SEEN_WITHIN_MS = 500;
export const CHARGE_WITHIN_MS = 5000;

export interface Step<Readings> {
  readonly title: string;
  /** A question to confirm first, for steps that move or power something. */
  readonly confirm?: string;
  /** Returns a failure, if there is one. */
  readonly act?: (() => Promise<Outcome | null>) | (() => void);
  /** What must be observed, and how soon. If absent, only the operator can judge the step. */
  readonly expect?: {
    readonly what: string;
    readonly withinMs: number;
    /** If set, a missed expectation does not end the sequence, and this hint is printed. */
    readonly otherwise?: string;
    isSeen(readings: Readings): boolean;
    /** Formats the measured value, such as the current. */
    found?(readings: Readings): string;
  };
}

/**
 * Runs a docking sequence, reports what it observes, and stops at the first failure. If the board has
 * an LED, the steps are framed by two that check it.
 */
export async function runSteps<Readings>(
  given: readonly Step<Readings>[],
  readings: () => Readings,
  context: BenchContext,
): Promise<Outcome> {
  const { bench, dialog } = context;
  const light = (state: string, pattern: LedPattern): Step<Readings>[] =>
    bench.board.led === null
      ? []
      : [{ title: `check that the LED is ${state}`, act: () => bench.led(pattern) }];
  const steps = [...light('blinking fast', 'fast'), ...given, ...light('off', 'dark')];
  let doubts = 0;
  for (const [index, step] of steps.entries()) {
    dialog.print(`${index + 1}/${steps.length} ${step.title}`);
    if (context.isStopped()) return failed('stopped', 'timeout');
    const refusal = step.confirm === undefined ? null : await confirm(context, step.confirm);
    const failure = refusal ?? (await step.act?.());
    if (failure) return failure;
    const { expect } = step;
    if (expect === undefined) continue;
    const isSeen = await waitFor(context, () => expect.isSeen(readings()), expect.withinMs);
    const found = expect.found === undefined ? '' : ` (measured ${expect.found(readings())})`;
    if (isSeen) dialog.print(`    OK: ${expect.what}${found}`);
    else if (context.isStopped()) return failed('stopped', 'timeout');
    else if (expect.otherwise === undefined) {
      const within = formatSeconds(expect.withinMs, 1);
      return failed(`timed out after ${within} waiting for: ${expect.what}${found}`, 'timeout');
    } else {
      doubts += 1;
      dialog.print(`    WARNING: expected ${expect.what}${found}; ${expect.otherwise}`);
    }
  }
  dialog.print(
    doubts === 0 ? 'all steps passed' : `all steps completed, with ${plural(doubts, 'warning')}`,
  );
  return DONE;
}
