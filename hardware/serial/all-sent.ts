/**
 * Waits until a port has transmitted everything written to it, so that closing loses nothing.
 *
 * serialport's `drain` waits only for the write that the OS is handling. Writes still queued in the
 * stream are lost on close, and those last bytes are the ones that turn motors and relays off.
 */

/** An open port. `drain` is absent if a completed write has already been transmitted. */
interface WritablePort {
  write(bytes: Uint8Array, done: (error?: Error | null) => void): unknown;
  drain?(done: (error?: Error | null) => void): unknown;
}

/** Never resolves for a stuck port, so the caller needs a timeout. */
export function allSent(port: WritablePort): Promise<void> {
  return new Promise((resolve) => {
    // Writes complete in order, so this empty one completes last.
    port.write(Buffer.alloc(0), () => {
      if (port.drain) port.drain(() => resolve());
      else resolve();
    });
  });
}
