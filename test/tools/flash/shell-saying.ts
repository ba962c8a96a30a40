import type { BoardShell } from '../../../tools/shell/board-shell.ts';

/** A board on which every command succeeds with this output. */
export function shellSaying(stdout: string): BoardShell {
  return {
    shown: 'pi@r1',
    manualCommand: String,
    run: async () => ({ code: 0, stdout, stderr: '', isCut: false }),
    close: async () => {},
  };
}
