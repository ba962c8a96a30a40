/** A `BoardShell` for the local machine. */

import type { BoardShell, Ran, RunOptions } from './board-shell.ts';
import { FlashError } from './flash-error.ts';
import { runProgram } from './run-program.ts';

/** Throws a FlashError if this user is not root and cannot use sudo without a password. */
export async function openHereShell(signal?: AbortSignal): Promise<BoardShell> {
  const isRoot = process.getuid?.() === 0;
  if (!isRoot) {
    const tried = await runProgram(['sh', '-c', 'sudo -n true'], {});
    if (tried.code !== 0)
      throw new FlashError(
        'refused',
        'this machine: only root may put a release on it; type the command again with sudo in front',
      );
  }
  return {
    shown: 'this machine',
    byHand: (command) => command,
    async run(script: string, options: RunOptions = {}): Promise<Ran> {
      const sudo = options.asRoot && !isRoot ? ['sudo', '-n'] : [];
      const words = [...sudo, 'sh', '-c', script, 'roost', ...(options.args ?? [])];
      const [program, ...rest] = words as [string, ...string[]];
      const ending = options.isLast ? undefined : signal;
      const end = await runProgram([program, ...rest], { ...options, signal: ending });
      if (ending?.aborted) throw new FlashError('interrupted', 'this machine: broken off');
      return { ...end, isCut: end.code === null };
    },
    close: async () => {},
  };
}
