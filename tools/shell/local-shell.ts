/** A `BoardShell` for the local machine. */

import type { BoardShell, CommandResult, RunOptions } from './board-shell.ts';
import { FlashError } from './flash-error.ts';
import { runProgram } from './run-program.ts';

/** Throws a FlashError if this user is not root and cannot use sudo without a password. */
export async function openLocalShell(signal?: AbortSignal): Promise<BoardShell> {
  const isRoot = process.getuid?.() === 0;
  if (!isRoot) {
    const tried = await runProgram(['sh', '-c', 'sudo -n true'], {});
    if (tried.code !== 0)
      throw new FlashError('refused', '--here requires root; run the command again with sudo');
  }
  return {
    shown: 'this machine',
    manualCommand: (command) => command,
    async run(script: string, options: RunOptions = {}): Promise<CommandResult> {
      const sudo = options.asRoot && !isRoot ? ['sudo', '-n'] : [];
      const argv = [...sudo, 'sh', '-c', script, 'roost', ...(options.args ?? [])];
      const [program, ...rest] = argv as [string, ...string[]];
      const ending = options.isCleanup ? undefined : signal;
      const end = await runProgram([program, ...rest], { ...options, signal: ending });
      if (ending?.aborted) throw new FlashError('interrupted', 'this machine: interrupted');
      return { ...end, isCut: end.code === null };
    },
    close: async () => {},
  };
}
