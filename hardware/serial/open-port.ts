/**
 * Opens a serial port exclusively. The serialport package is loaded on first use.
 *
 * The lock belongs to the open file, not to a process. A child forked while the port is open holds
 * a copy until it calls exec, so on a busy machine the lock can briefly outlive its owner. A locked
 * port without a visible holder is therefore retried for a short time.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SerialPort } from 'serialport';
import { errorMessage } from '../../src/common/format.ts';
import { endReadsOnHangUp } from './hang-up.ts';
import { describePortError, isLocked } from './port-errors.ts';
import { holderOf } from './port-holder.ts';
import { wakeOnEvents } from './wake-on-events.ts';

const LOCK_TIMEOUT_MS = 2000;
const TRY_EVERY_MS = 50;

/** Rejects with a user-facing message. */
export async function openPort(path: string, baudRate: number): Promise<SerialPort> {
  const untilMs = performance.now() + LOCK_TIMEOUT_MS;
  for (;;) {
    const opened = await openOnce(path, baudRate);
    if (typeof opened !== 'string') return opened;
    const mayPass = isLocked(opened) && performance.now() < untilMs;
    if (!mayPass || (await holderOf(path)) !== null)
      throw new Error(await describePortError(path, opened));
    await sleep(TRY_EVERY_MS);
  }
}

/** Returns the open port, or the error message. */
async function openOnce(path: string, baudRate: number): Promise<SerialPort | string> {
  try {
    const { SerialPort } = await import('serialport');
    const port = new SerialPort({ path, baudRate, lock: true, autoOpen: false });
    await new Promise<void>((resolve, reject) => {
      port.open((error) => (error === null ? resolve() : reject(error)));
    });
    endReadsOnHangUp(port.port);
    if (port.port && 'poller' in port.port) wakeOnEvents(port.port.poller);
    return port;
  } catch (error) {
    return errorMessage(error);
  }
}
