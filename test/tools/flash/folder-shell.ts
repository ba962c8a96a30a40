import type { BoardShell } from '../../../tools/shell/board-shell.ts';
import { runProgram } from '../../../tools/shell/run-program.ts';

/** A real shell for a board that is a folder. `cut` breaks the commands that are running. */
export function folderShell(root: string): BoardShell & { commands: number; cut(): void } {
  let connection = new AbortController();
  return {
    shown: 'pi@r1',
    commands: 0,
    manualCommand: String,
    async run(script, options = {}) {
      this.commands += 1;
      const end = await runProgram(['sh', '-c', script, 'roost', ...(options.args ?? [])], {
        ...options,
        env: { ...process.env, ROOST_ROOT: root },
        signal: connection.signal,
      });
      return { ...end, isCut: end.code === null };
    },
    cut() {
      connection.abort();
      connection = new AbortController();
    },
    close: async () => {},
  };
}
