/**
 * Makes a port's writes synchronous while its buffer has room. serialport writes from the event loop,
 * which no longer runs when a process exits, so the bytes that stop the motors would be lost.
 */

import { writeSync } from 'node:fs';
import type { SerialPort } from 'serialport';

export function writeAtOnce(port: SerialPort): SerialPort {
  const enqueue = port.write.bind(port) as (bytes: Uint8Array, done?: () => void) => boolean;
  const write = (bytes: Uint8Array, done?: () => void): boolean => {
    const rest = port.writableLength > 0 ? bytes : bytes.subarray(tryWrite(port, bytes));
    return rest.length > 0 || done !== undefined ? enqueue(rest, done) : true;
  };
  return Object.assign(port, { write });
}

/** The number of bytes that were written. The port itself reports an error when it gets the rest. */
function tryWrite({ port }: SerialPort, bytes: Uint8Array): number {
  try {
    return port && 'fd' in port && typeof port.fd === 'number' ? writeSync(port.fd, bytes) : 0;
  } catch {
    return 0;
  }
}
