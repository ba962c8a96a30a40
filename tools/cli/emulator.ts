/** What `roost board` and `roost ether` share: virtual ports that last until the user quits. */

import { createInterface } from 'node:readline';
import { PortError } from '../../sim/emulators/pty/index.ts';
import { EXIT, ExitError, onStopSignal } from './errors.ts';

interface Emulator {
  /** Resolves to false to quit. */
  command(line: string): Promise<boolean>;
  destroy(): void;
}

/** Runs the lines of stdin in sequence, so that answers keep their order. Its end does not quit. */
export async function runUntilQuit<Kind extends Emulator>(
  open: () => Promise<Kind>,
  readyText: string,
): Promise<Kind> {
  const ended = Promise.withResolvers<void>();
  onStopSignal(() => ended.resolve());
  const emulator = await open().catch((error: unknown) => {
    throw error instanceof PortError ? new ExitError(error.message, EXIT.unreachable) : error;
  });
  process.on('exit', () => emulator.destroy());
  let done = Promise.resolve(true);
  createInterface({ input: process.stdin, terminal: false }).on('line', (text) => {
    done = done.then((isRunning) => isRunning && emulator.command(text));
    void done.then((isRunning) => isRunning || ended.resolve());
  });
  process.stderr.write(`${readyText}\n`);
  await ended.promise;
  return emulator;
}
