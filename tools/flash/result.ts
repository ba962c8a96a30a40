/** Prints the result of `roost flash` as JSON or text, and its progress. */

import { errorMessage } from '../../src/common/format.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { confirmation } from '../cli/confirm.ts';
import { onStopSignal } from '../cli/errors.ts';
import { printJson, withInvokedCommand } from '../cli/say.ts';
import { withMissingSecrets } from '../keys/secret-files.ts';
import { FlashError } from '../shell/flash-error.ts';
import type { FlashOptions, FlashReporter, FlashRun } from './context.ts';

/** The document that `--json` prints. It always has a `schemaVersion`. */
export type FlashResult = Readonly<Record<string, unknown>>;

/** Runs `act`, and prints its result or its failure. */
export async function runAndReport(
  command: FlashOptions,
  act: (run: TerminalRun) => Promise<FlashResult>,
): Promise<void> {
  const { json, id } = command;
  const interruption = new AbortController();
  let caught: NodeJS.Signals | undefined;
  // Ctrl-C aborts the work first, so that the command can still report the state of the board.
  onStopSignal((signal) => {
    // A second signal terminates immediately.
    if (caught) end(signal);
    caught = signal;
    interruption.abort();
  });
  const run = terminalRun(command, interruption.signal);
  try {
    const { text, ...document } = await act(run);
    run.reporter.clear();
    if (json) printJson(document);
    else if (typeof text === 'string') process.stdout.write(`${withInvokedCommand(text)}\n`);
  } catch (thrown) {
    const error = withMissingSecrets(thrown, command);
    run.reporter.explainFailure();
    if (json) printJson(failure(id, error));
    if (error instanceof FlashError && error.kind === 'interrupted') {
      process.stderr.write(`\nroost: ${withInvokedCommand(error.message)}\n`);
      if (caught) end(caught);
    }
    throw error;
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

function end(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

const REDRAW_MS = 100;

interface TerminalReporter extends FlashReporter {
  /** Erases the progress line, before anything else writes to the terminal. */
  clear(): void;
  /** Shows `text` as the progress line, unless it has just been drawn and the work goes on. */
  progress(text: string, isComplete: boolean): void;
  /** Prints the details that were held back since the last board was done. */
  explainFailure(): void;
}

export interface TerminalRun extends FlashRun {
  readonly reporter: TerminalReporter;
}

/** Connects a flashing run to the terminal. */
export function terminalRun(options: FlashOptions, signal: AbortSignal): TerminalRun {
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
  { verbose, dryRun, logs }: Pick<FlashOptions, 'verbose' | 'dryRun' | 'logs'>,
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
  const progress = (text: string, isComplete: boolean): void => {
    if (!stream.isTTY || (!isComplete && performance.now() - drawnAtMs < REDRAW_MS)) return;
    drawnAtMs = performance.now();
    draw(text);
  };
  const line = (text: string): void => {
    clear();
    // Indented lines quote a file or a board's output.
    stream.write(`roost: ${text.startsWith(' ') ? text : withInvokedCommand(text)}\n`);
  };
  return {
    clear,
    progress,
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
      if (total === 0) return;
      const share = sent / total;
      const bar = '█'.repeat(Math.round(share * 20)).padEnd(20, '·');
      const sizes = `${(sent / 1e6).toFixed(1)} of ${(total / 1e6).toFixed(1)} MB`;
      progress(`${bar} ${String(Math.round(share * 100)).padStart(3)} %  ${sizes}`, sent >= total);
    },
  };
}
