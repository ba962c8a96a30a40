/** Runs all conformance cases against a user's robot program and collects its mistakes. */

import { CASES, NoWayOn } from './cases.ts';
import { ProgramLost, Trial, type TrialOptions } from './trial.ts';

export interface CheckOptions extends Omit<TrialOptions, 'onNotice'> {
  /** The pad that the robot is sent to. */
  readonly pad: string;
  say(text: string): void;
}

/**
 * Returns each distinct mistake as a message. Rejects with a user-readable error if the program can
 * never be reached.
 */
export async function checkProgram({ pad, say, ...options }: CheckOptions): Promise<string[]> {
  const mistakes = new Set<string>();
  const trial = new Trial({ ...options, onNotice: (text) => void mistakes.add(text) });
  await trial.open();
  const cases = CASES.filter(({ restarts }) => !restarts || options.connection.kind === 'program');
  try {
    for (const [index, { title, play }] of cases.entries()) {
      const before = mistakes.size;
      const end = await play(trial, pad, (mistake) => void mistakes.add(mistake)).catch(
        (error: unknown) => error,
      );
      if (end instanceof ProgramLost) mistakes.add(end.message);
      else if (end !== undefined && !(end instanceof NoWayOn)) throw end;
      const isRight = mistakes.size === before && end === undefined;
      say(`${index + 1}/${cases.length} ${title}: ${isRight ? 'yes' : 'NO'}`);
      if (end === undefined) continue;
      say('the other cases were not tried');
      break;
    }
  } finally {
    await trial.close();
  }
  return [...mistakes];
}
