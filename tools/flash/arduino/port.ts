/** The serial port of an Arduino-style board, which resets when the port is opened. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SerialPort } from 'serialport';
import type { SerialStream } from '../../../hardware/link/serial-stream.ts';
import { openPort } from '../../../hardware/serial/open-port.ts';

export interface BoardPort extends SerialStream {
  /** Pulses the reset line, if there is one. Reopening a port quickly may not reset the board. */
  reset(): Promise<void>;
}

/** Rejects with a user-readable error. */
export type OpenBoardPort = (path: string, baud: number) => Promise<BoardPort>;

/** Settling time of the capacitor in the reset line. */
const LINE_MS = 100;

export const openBoardPort: OpenBoardPort = async (path, baudRate) => {
  const stream = await openPort(path, baudRate);
  return Object.assign(stream, { reset: () => pullReset(stream) });
};

/** A virtual port has no DTR or RTS lines. Opening it has already reset the board. */
async function pullReset(stream: SerialPort): Promise<void> {
  const setLines = (asserted: boolean): Promise<Error | null> =>
    new Promise((resolve) => stream.set({ dtr: asserted, rts: asserted }, resolve));
  if ((await setLines(false)) !== null) return;
  await sleep(LINE_MS);
  await setLines(true);
}

/**
 * Closes the port and waits until it may be reopened. A virtual board would miss a shorter closure
 * and would not reset.
 */
export async function closePort(port: BoardPort): Promise<void> {
  if (port.isOpen === false) return;
  await new Promise<void>((resolve) => port.close(() => resolve()));
  await sleep(LINE_MS);
}

/** A port may disappear briefly after closing (re-enumerating USB adapters, virtual boards). */
const AWAY_MS = 2000;
const TRY_EVERY_MS = 50;

/** Wraps `openPort` to retry briefly, for a port that existed a moment ago. */
export function reopening(openPort: OpenBoardPort): OpenBoardPort {
  return async (path, baud) => {
    const untilMs = performance.now() + AWAY_MS;
    for (;;) {
      try {
        return await openPort(path, baud);
      } catch (error) {
        if (performance.now() > untilMs) throw error;
        await sleep(TRY_EVERY_MS);
      }
    }
  };
}
