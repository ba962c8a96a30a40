/** Connects a flashing run to the terminal. */

import type { FlashReporter, FlashRun } from '../../../tools/flash/run/context.ts';
import { confirmation } from '../../terminal/confirm.ts';
import { withInvokedCommand } from '../../terminal/shell.ts';
import type { FlashCommand } from './command.ts';

const REDRAW_MS = 100;

export function terminalRun(options: FlashCommand, signal: AbortSignal): FlashRun {
  return { options, signal, reporter: createFlashReporter(), confirm: confirmation(options.yes) };
}

/** Progress of `roost flash`, on stderr: log lines, and a progress bar on a terminal. */
export function createFlashReporter(stream: NodeJS.WriteStream = process.stderr): FlashReporter {
  let isCounting = false;
  let drawnAtMs = 0;
  const clear = (): void => {
    if (isCounting) stream.write('\r\x1b[K');
    isCounting = false;
  };
  const line = (text: string): void => {
    clear();
    // Indented lines quote a file or a board's output.
    stream.write(`roost: ${text.startsWith(' ') ? text : withInvokedCommand(text)}\n`);
  };
  return {
    log: line,
    warn: (text) => line(`warning: ${text}`),
    onBytes(sent, total) {
      if (!stream.isTTY || total === 0) return;
      if (sent < total && performance.now() - drawnAtMs < REDRAW_MS) return;
      drawnAtMs = performance.now();
      const share = sent / total;
      const bar = '█'.repeat(Math.round(share * 20)).padEnd(20, '·');
      const sizes = `${(sent / 1e6).toFixed(1)} of ${(total / 1e6).toFixed(1)} MB`;
      stream.write(`\r\x1b[K${bar} ${String(Math.round(share * 100)).padStart(3)} %  ${sizes}`);
      isCounting = true;
    },
  };
}
