/** A serial port with a board behind it that is reset when the port is opened, as those of Arduinos are. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SerialPort } from 'serialport';
import type { SerialStream } from '../../../hardware/link/serial-stream.ts';
import { openPort } from '../../../hardware/serial/open-port.ts';

export interface BoardPort extends SerialStream {
  /** Pulls the reset line once more, where there is one: an opened port may have been open just before. */
  reset(): Promise<void>;
}

/** Rejects in plain words. */
export type OpenBoardPort = (path: string, baud: number) => Promise<BoardPort>;

/** So long the capacitor in the reset line needs. */
const LINE_MS = 100;

export const openBoardPort: OpenBoardPort = async (path, baudRate) => {
  const stream = await openPort(path, baudRate);
  return Object.assign(stream, { reset: () => pullReset(stream) });
};

/** A port that is only software has no such lines; opening it has done the same. */
async function pullReset(stream: SerialPort): Promise<void> {
  if (!(await setLines(stream, false))) return;
  await sleep(LINE_MS);
  await setLines(stream, true);
}

function setLines(stream: SerialPort, asserted: boolean): Promise<boolean> {
  return new Promise((resolve) => {
    stream.set({ dtr: asserted, rts: asserted }, (error) => resolve(error === null));
  });
}

/**
 * Resolves when it may be opened again. What is behind a port that is only software would not notice that it was closed for less
 * than that, and its board would not be reset.
 */
export async function closePort(port: BoardPort): Promise<void> {
  if (port.isOpen === false) return;
  await new Promise<void>((resolve) => port.close(() => resolve()));
  await sleep(LINE_MS);
}

/** A port that has just been closed may be gone for a moment (USB adapters that start anew, virtual boards). */
const AWAY_MS = 2000;
const TRY_EVERY_MS = 50;

/** As `openPort`, for a port that was there before: it is waited for a little. */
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
