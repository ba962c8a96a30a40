/** Runs all conformance cases against a user's robot program and collects its mistakes. */

import { CASES, CannotContinue, type Findings } from './cases.ts';
import { type HarnessOptions, ProgramHarness, ProgramLost } from './harness.ts';
import type { Verdict } from './verdict.ts';

interface CheckOptions extends Omit<HarnessOptions, 'onNotice'> {
  /** The pad that the robot is sent to. */
  readonly pad: string;
  say(text: string): void;
  /** Receives a function that stops the program, for an interruption. */
  onOpen?(close: () => Promise<unknown>): void;
}

/** Rejects with a user-readable error if the program can never be reached. */
export async function checkProgram({
  pad,
  say,
  onOpen,
  ...options
}: CheckOptions): Promise<Verdict> {
  const mistakes = new Set<string>();
  const warnings: string[] = [];
  let measuredLeaveMs: number | null = null;
  const findings: Findings = {
    fail: (mistake) => void mistakes.add(mistake),
    warn: (warning) => void warnings.push(warning),
    noteLeave(tookMs, wasOnPad) {
      // Turning back may be much quicker than undocking, so it can only lengthen a measurement.
      if (wasOnPad || measuredLeaveMs !== null)
        measuredLeaveMs = Math.max(tookMs, measuredLeaveMs ?? 0);
    },
  };
  const harness = new ProgramHarness({
    ...options,
    onProgress: say,
    onNotice: findings.fail,
    onException: findings.fail,
  });
  onOpen?.(() => harness.end());
  await harness.open();
  const cases = CASES.filter(({ restarts }) => !restarts || harness.canRestart);
  try {
    for (const [index, { title, play }] of cases.entries()) {
      const before = { mistakes: mistakes.size, warnings: warnings.length };
      const end = await play(harness, pad, findings).catch((error: unknown) => error);
      if (end instanceof ProgramLost) mistakes.add(end.message);
      else if (end !== undefined && !(end instanceof CannotContinue)) throw end;
      const isRight = mistakes.size === before.mistakes && end === undefined;
      const passed = warnings.length === before.warnings ? 'ok' : 'warning';
      say(`${index + 1}/${cases.length} ${title}: ${isRight ? passed : 'FAILED'}`);
      if (end === undefined) continue;
      say('any remaining checks were skipped');
      break;
    }
    await harness.confirmClear().catch(() => {});
  } finally {
    await harness.close();
  }
  return { mistakes: [...mistakes], warnings, measuredLeaveMs };
}
