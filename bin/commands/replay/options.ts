/** Arguments, options and help of `roost replay`. */

import type { Command } from 'commander';

export function addReplayCommand(program: Command): void {
  program
    .command('replay')
    .description('run a recorded trace again, and tell where this version acts differently')
    .argument('<trace>', 'a trace that was recorded with --trace-frames')
    .option('--member <id>', 'only this member of the trace')
    .option('--json', 'print the result as JSON')
    .action(async (trace, options) => {
      await (await import('./action.ts')).run({ trace, ...options });
    });
}
