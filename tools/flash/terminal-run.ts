/** Connects a flashing run to the terminal. */

import { plainLine } from '../../src/common/plain-text.ts';
import { confirmation } from '../cli/confirm.ts';
import { withInvokedCommand } from '../cli/shell.ts';
import type { FlashCommand } from './command.ts';
import type { FlashReporter, FlashRun } from './context.ts';

const REDRAW_MS = 100;

export interface TerminalReporter extends FlashReporter {
  /** Erases the progress line, before anything else writes to the terminal. */
  clear(): void;
  /** Prints the details that were held back since the last board was done. */
  explainFailure(): void;
}

export interface TerminalRun extends FlashRun {
  readonly reporter: TerminalReporter;
}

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
