/** Plays all cases through with a robot's own program, and gathers what it does wrong. */

import { CASES, NoWayOn } from './cases.ts';
import { ProgramLost, Trial, type TrialOptions } from './trial.ts';

export interface CheckOptions extends Omit<TrialOptions, 'onNotice'> {
  /** The pad to which it is sent. */
  readonly pad: string;
  say(text: string): void;
}

/** All that is wrong, each thing once, in plain words. Rejects in plain words when no program can ever be reached. */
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
