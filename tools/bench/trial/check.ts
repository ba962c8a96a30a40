/** Runs all conformance cases against a user's robot program and collects its mistakes. */

import { CASES, CannotContinue } from './cases.ts';
import { type HarnessOptions, ProgramHarness, ProgramLost } from './harness.ts';

interface CheckOptions extends Omit<HarnessOptions, 'onNotice'> {
  /** The pad that the robot is sent to. */
  readonly pad: string;
  say(text: string): void;
  /** Receives a function that stops the program, for an interruption. */
  onOpen?(close: () => Promise<unknown>): void;
}

/**
 * Returns each distinct mistake as a message. Rejects with a user-readable error if the program can
 * never be reached.
 */
export async function checkProgram({
  pad,
  say,
  onOpen,
  ...options
}: CheckOptions): Promise<string[]> {
  const mistakes = new Set<string>();
  const harness = new ProgramHarness({
    ...options,
    onProgress: say,
    onNotice: (text) => void mistakes.add(text),
  });
  onOpen?.(() => harness.close());
  await harness.open();
  const cases = CASES.filter(({ restarts }) => !restarts || harness.canRestart);
  try {
    for (const [index, { title, play }] of cases.entries()) {
      const before = mistakes.size;
      const end = await play(harness, pad, (mistake) => void mistakes.add(mistake)).catch(
        (error: unknown) => error,
      );
      if (end instanceof ProgramLost) mistakes.add(end.message);
      else if (end !== undefined && !(end instanceof CannotContinue)) throw end;
      const isRight = mistakes.size === before && end === undefined;
      say(`${index + 1}/${cases.length} ${title}: ${isRight ? 'ok' : 'FAILED'}`);
      if (end === undefined) continue;
      say('any remaining checks were skipped');
      break;
    }
  } finally {
    await harness.close();
  }
  return [...mistakes];
}
