/** Progress of flashing an Arduino, on stderr: a line per step, and a byte count on a terminal. */

import type { Step } from './arduino/program.ts';

interface ArduinoReporter {
  log(line: string): void;
  progress(step: Step, doneBytes: number, ofBytes: number, title: string): void;
  /** Clears the byte count. */
  end(): void;
}

/** Minimum time between redraws of the byte count. */
const REDRAW_MS = 50;

export function createArduinoReporter(
  stream: NodeJS.WriteStream = process.stderr,
): ArduinoReporter {
  let step: Step | null = null;
  let isDrawn = false;
  let drawnAtMs = 0;
  const end = (): void => {
    if (isDrawn) stream.write('\r\x1b[K');
    isDrawn = false;
  };
  const log = (line: string): void => {
    end();
    stream.write(`roost: ${line}\n`);
  };
  return {
    log,
    end,
    progress(next, doneBytes, ofBytes, title) {
      if (step !== next) {
        step = next;
        drawnAtMs = 0;
        log(stepText(next, title));
      }
      if (!stream.isTTY || ofBytes === 0) return;
      if (doneBytes < ofBytes && performance.now() - drawnAtMs < REDRAW_MS) return;
      drawnAtMs = performance.now();
      stream.write(`\r\x1b[K  ${doneBytes} of ${ofBytes} bytes`);
      isDrawn = true;
    },
  };
}

export function stepText(step: Step, title: string): string {
  switch (step) {
    case 'look':
      return 'detecting the installed firmware';
    case 'reach':
      return 'resetting the board and connecting to the boot loader';
    case 'compare':
      return `comparing the flash memory with ${title}`;
    case 'write':
      return `writing ${title}`;
    case 'verify':
      return 'verifying the flash memory';
    case 'ask':
      return 'checking that the new firmware responds';
  }
}
