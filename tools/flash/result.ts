/** Prints the result of `roost flash` as JSON or text, and maps its errors to exit codes. */

import { errorMessage } from '../../src/common/format.ts';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import { withInvokedCommand } from '../cli/shell.ts';
import { withMissingSecrets } from '../keys/missing-secrets.ts';
import { FlashError } from '../shell/flash-error.ts';
import type { FlashCommand } from './command.ts';
import { listenForInterruption } from './interruption.ts';
import { type TerminalRun, terminalRun } from './terminal-run.ts';

const CODES: Readonly<Record<FlashError['kind'], ExitCode>> = {
  refused: EXIT.config,
  unreachable: EXIT.unreachable,
  'time-out': EXIT.timeout,
  'rolled-back': EXIT.timeout,
  interrupted: EXIT.fault,
};

/** The document that `--json` prints. It always has a `schemaVersion`. */
export type FlashResult = Readonly<Record<string, unknown>>;

/** Runs `act`, prints its result, and converts a FlashError into an ExitError. */
export async function runAndReport(
  command: FlashCommand,
  act: (run: TerminalRun) => Promise<FlashResult>,
): Promise<void> {
  const { json, id } = command;
  const interruption = listenForInterruption();
  const run = terminalRun(command, interruption.signal);
  try {
    const { text, ...document } = await act(run);
    run.reporter.clear();
    if (json) print(document);
    else if (typeof text === 'string') process.stdout.write(`${withInvokedCommand(text)}\n`);
  } catch (thrown) {
    const error = withMissingSecrets(thrown, command);
    run.reporter.explainFailure();
    if (json) print(failure(id, error));
    if (!(error instanceof FlashError)) throw error;
    if (error.kind === 'interrupted') {
      process.stderr.write(`\nroost: ${withInvokedCommand(error.message)}\n`);
      interruption.reraise();
    }
    throw new ExitError(error.message, CODES[error.kind], { cause: error });
  }
}

function failure(id: string | undefined, error: unknown): FlashResult {
  const verdict = error instanceof FlashError ? error.kind : 'refused';
  const details = error instanceof FlashError ? error.details : {};
  return {
    schemaVersion: 1,
    id: id ?? null,
    verdict,
    error: errorMessage(error),
    ...details,
  };
}

function print(document: FlashResult): void {
  process.stdout.write(`${JSON.stringify(document)}\n`);
}
