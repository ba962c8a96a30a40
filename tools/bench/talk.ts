/** How commands talk with whoever typed them: at a panel, over a pipe, or as JSON. */

import type { BenchReadings } from './boards/readings.ts';

export interface Talk {
  say(text: string): void;
  /** All readings, as an answer to `read`. */
  show(readings: BenchReadings): void;
  /** What is typed next; empty when nothing comes any more. */
  ask(question: string): Promise<string>;
}

export type Outcome =
  | { readonly ok: true }
  | { readonly ok: false; readonly text: string; readonly why: Failure };

/** Wrongly asked; a file that is wrong; no way to the board; or it did not do its part in time. */
export type Failure = 'usage' | 'config' | 'unreachable' | 'timeout';

export const DONE: Outcome = { ok: true };

export function failed(text: string, why: Failure): Outcome {
  return { ok: false, text, why };
}

/** Null when it may be done. `isSure`: it was said beforehand (--yes). */
export async function confirm(
  { talk, isSure }: { readonly talk: Talk; readonly isSure: boolean },
  question: string,
): Promise<Outcome | null> {
  if (isSure) return null;
  const answer = (await talk.ask(`${question} Type yes: `)).trim().toLowerCase();
  return answer === 'yes' ? null : failed('not confirmed, nothing done', 'usage');
}
