/** Reads commands from stdin while a long-running command is active. */
import { createInterface } from 'node:readline';

/**
 * Runs each line of stdin as a command, in sequence, so that answers keep their order. Calls
 * `onQuit` when `execute` returns false. The end of stdin does not quit.
 */
export function readCommands(
  execute: (line: string) => Promise<boolean>,
  onQuit: () => void,
): void {
  const lines = createInterface({ input: process.stdin, terminal: false });
  let done = Promise.resolve(true);
  lines.on('line', (text) => {
    done = done.then((isRunning) => isRunning && execute(text));
    void done.then((isRunning) => {
      if (!isRunning) onQuit();
    });
  });
}
