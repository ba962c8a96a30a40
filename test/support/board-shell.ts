import type { BoardShell, CommandResult, RunOptions } from '../../tools/shell/board-shell.ts';
import { runProgram } from '../../tools/shell/run-program.ts';

type Answer = Partial<CommandResult>;

/** A board that answers each script as `answer` does. By default, it succeeds without output. */
export function fakeShell(
  answer: (script: string, options: RunOptions) => Answer | Promise<Answer>,
  shown = 'pi@r1',
): BoardShell {
  return {
    shown,
    manualCommand: String,
    async run(script, options = {}) {
      return { code: 0, stdout: '', stderr: '', isCut: false, ...(await answer(script, options)) };
    },
    close: async () => {},
  };
}

/** A real shell for a board that is a folder. `cut` breaks the commands that are running. */
export function folderShell(root: string, env: NodeJS.ProcessEnv = {}) {
  let connection = new AbortController();
  const shell = {
    ...fakeShell(async (script, options): Promise<Answer> => {
      shell.commands += 1;
      const end = await runProgram(['sh', '-c', script, 'roost', ...(options.args ?? [])], {
        ...options,
        env: { ...process.env, ROOST_ROOT: root, ...env },
        signal: connection.signal,
      });
      return { ...end, isCut: end.code === null };
    }),
    commands: 0,
    cut() {
      connection.abort();
      connection = new AbortController();
    },
  };
  return shell;
}

/** A board on which every command succeeds with this output. */
export function shellSaying(stdout: string): BoardShell {
  return fakeShell(() => ({ stdout }));
}
