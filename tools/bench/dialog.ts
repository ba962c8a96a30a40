/** How bench commands interact with the operator: on a panel, over a pipe, or as JSON. */

import { type Answers, isAnswered, type PhysicalFacts, unconfirmedText } from '../cli/questions.ts';
import type { BenchReadings } from './boards/readings.ts';

export interface Dialog {
  print(text: string): void;
  /** Shows all readings, in answer to `read`. */
  show(readings: BenchReadings): void;
  /** Resolves to the next typed line, or to an empty string at the end of input. */
  ask(question: string): Promise<string>;
}

export interface Asking {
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
