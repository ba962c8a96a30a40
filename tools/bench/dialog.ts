/** How bench commands interact with the operator: on a panel, over a pipe, or as JSON. */

import type { BenchReadings } from './boards/readings.ts';

export interface Dialog {
  print(text: string): void;
  /** Shows all readings, in answer to `read`. */
  show(readings: BenchReadings): void;
  /** Resolves to the next typed line, or to an empty string at the end of input. */
  ask(question: string): Promise<string>;
}

export type Outcome =
  | { readonly ok: true }
  | { readonly ok: false; readonly text: string; readonly why: Failure };

/** Invalid request, invalid file, no link to the board, or the board did not react in time. */
export type Failure = 'usage' | 'config' | 'unreachable' | 'timeout';

export const DONE: Outcome = { ok: true };

export function failed(text: string, why: Failure): Outcome {
  return { ok: false, text, why };
}

/** Asks for confirmation, unless --yes was given. Returns a failure if declined, else null. */
export async function confirm(
  { dialog, skipConfirmation }: { readonly dialog: Dialog; readonly skipConfirmation: boolean },
  question: string,
): Promise<Outcome | null> {
  if (skipConfirmation) return null;
  const answer = (await dialog.ask(`${question} Type yes: `)).trim().toLowerCase();
  return answer === 'yes' ? null : failed('canceled because you did not type yes', 'usage');
}
