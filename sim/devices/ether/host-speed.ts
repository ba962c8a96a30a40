/** Which speed a program has set on its end of a pty: a pty carries bytes at any speed, but remembers it. */
import { execFile } from 'node:child_process';

const LOOK_MS = 2000;

/**
 * The baud rate that a program has set on a pty, read with `stty`. A pty stores the rate but
 * ignores it.
 *
 * Null if the rate is unknown: the program has locked the port (unless the ether runs as root), the
 * port is still being set up and shows 0, or the rate is non-standard.
 */
export function hostSpeed(device: string): Promise<number | null> {
  return new Promise((resolve) => {
    execFile('stty', ['-F', device, 'speed'], { timeout: LOOK_MS }, (error, stdout) => {
      const text = stdout.trim();
      resolve(error === null && /^[1-9]\d*$/.test(text) ? Number(text) : null);
    });
  });
}
