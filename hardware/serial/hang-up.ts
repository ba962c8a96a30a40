/**
 * Makes reads from an unplugged serial port fail.
 *
 * An unplugged port returns zero bytes on every read. serialport treats that as "no data yet" and
 * retries in a tight loop until memory runs out (github.com/serialport/bindings-cpp, issue 162).
 * This module replaces the port's `read`.
 */

import { read } from 'node:fs';

/** The internals of an open serialport binding on Linux and macOS. */
interface UnixPort {
  fd: number | null;
  readonly poller: {
    once(event: 'readable', act: (error: Error | null) => void): unknown;
  };
  read(buffer: Buffer, offset: number, length: number): Promise<Read>;
}

interface Read {
  buffer: Buffer;
  bytesRead: number;
}

/** `canceled` tells serialport that the port was closed on purpose. */
class PortClosed extends Error {
  readonly canceled = true;
}

/** Error codes that mean "try again". */
const LATER = ['EAGAIN', 'EWOULDBLOCK', 'EINTR'];

/** Call before the first read. Does nothing on other operating systems. */
export function endReadsOnHangUp(port: object | undefined): void {
  if (port === undefined || !isUnixPort(port)) return;
  port.read = async (buffer, offset, length) => {
    for (;;) {
      const bytesRead = await readOnce(port, buffer, offset, length);
      if (bytesRead === 0) throw new Error('the port has hung up');
      if (bytesRead !== null) return { buffer, bytesRead };
      await readable(port);
    }
  };
}

function isUnixPort(port: object): port is UnixPort {
  return 'fd' in port && 'poller' in port && 'read' in port;
}

/** The number of bytes read: null for no data yet, zero for a hang-up. */
function readOnce(
  { fd }: UnixPort,
  buffer: Buffer,
  offset: number,
  length: number,
): Promise<number | null> {
  return new Promise((resolve, reject) => {
    if (fd === null) {
      reject(new PortClosed('the port is closed'));
      return;
    }
    read(fd, buffer, offset, length, null, (error, bytesRead) => {
      if (error === null) resolve(bytesRead);
      else if (LATER.includes(error.code ?? '')) resolve(null);
      else reject(error);
    });
  });
}

/** Rejects if the port is closed or disconnected. */
function readable({ fd, poller }: UnixPort): Promise<void> {
  return new Promise((resolve, reject) => {
    if (fd === null) reject(new PortClosed('the port is closed'));
    else poller.once('readable', (error) => (error === null ? resolve() : reject(error)));
  });
}
