/** Prints the result of `roost flash` as JSON or text, and maps its errors to exit codes. */

import { errorMessage } from '../../src/common/format.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { confirmation } from '../cli/confirm.ts';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import { withInvokedCommand } from '../cli/shell.ts';
import { withMissingSecrets } from '../keys/missing-secrets.ts';
import { FlashError } from '../shell/flash-error.ts';
import type { FlashCommand } from './command.ts';
import type { FlashReporter, FlashRun } from './context.ts';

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

interface Interruption {
  readonly signal: AbortSignal;
  /** If a signal was caught, raises it again to terminate the process. */
  reraise(): void;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Handles Ctrl-C during flashing: aborts the work first, so that the command can still report the
 * state of the board.
 */
function listenForInterruption(): Interruption {
  const controller = new AbortController();
  let caught: NodeJS.Signals | null = null;
  for (const signal of SIGNALS)
    process.on(signal, () => {
      // A second signal terminates immediately.
      if (caught !== null) end(signal);
      caught = signal;
      controller.abort();
    });
  return {
    signal: controller.signal,
    reraise() {
      if (caught !== null) end(caught);
    },
  };
}

function end(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

const REDRAW_MS = 100;

interface TerminalReporter extends FlashReporter {
  /** Erases the progress line, before anything else writes to the terminal. */
  clear(): void;
  /** Prints the details that were held back since the last board was done. */
  explainFailure(): void;
}

interface TerminalRun extends FlashRun {
  readonly reporter: TerminalReporter;
}

/** Connects a flashing run to the terminal. */
export function terminalRun(options: FlashCommand, signal: AbortSignal): TerminalRun {
  const reporter = createFlashReporter(options);
  const confirm = confirmation(options);
  return {
    options,
    signal,
    reporter,
    confirm(question) {
      reporter.clear();
      return confirm(question);
    },
  };
}

/** Writes to stderr. On a terminal, the latest detail or a bar shows the progress in one line. */
export function createFlashReporter(
  { verbose, dryRun, logs }: Pick<FlashCommand, 'verbose' | 'dryRun' | 'logs'>,
  stream: NodeJS.WriteStream = process.stderr,
): TerminalReporter {
  let details: string[] = [];
  let isDrawn = false;
  let drawnAtMs = 0;
  const clear = (): void => {
    if (isDrawn) stream.write('\r\x1b[K');
    isDrawn = false;
  };
  const draw = (text: string): void => {
    // A line that wraps could not be erased.
    stream.write(`\r\x1b[K${plainLine(text).slice(0, (stream.columns || 80) - 1)}`);
    isDrawn = true;
  };
  const line = (text: string): void => {
    clear();
    // Indented lines quote a file or a board's output.
    stream.write(`roost: ${text.startsWith(' ') ? text : withInvokedCommand(text)}\n`);
  };
  return {
    clear,
    log: line,
    warn: (text) => line(`warning: ${text}`),
    detail(text) {
      if (verbose || dryRun) return line(text);
      details.push(text);
      // With --logs, the program's output arrives at any time.
      if (stream.isTTY && !logs) draw(text.trim());
    },
    done(text) {
      details = [];
      line(text);
    },
    explainFailure() {
      clear();
      for (const text of details.splice(0)) line(text);
    },
    onBytes(sent, total) {
      if (!stream.isTTY || total === 0) return;
      if (sent < total && performance.now() - drawnAtMs < REDRAW_MS) return;
      drawnAtMs = performance.now();
      const share = sent / total;
      const bar = '█'.repeat(Math.round(share * 20)).padEnd(20, '·');
      const sizes = `${(sent / 1e6).toFixed(1)} of ${(total / 1e6).toFixed(1)} MB`;
      draw(`${bar} ${String(Math.round(share * 100)).padStart(3)} %  ${sizes}`);
    },
  };
}
