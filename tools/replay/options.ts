/** Arguments, options and help of `roost replay`. */

import type { Command } from 'commander';

export function addReplayCommand(program: Command): void {
  program
    .command('replay')
    .description('replay a recorded trace and report differences')
    .argument('<trace>', 'trace file recorded with --trace-frames')
    .option('--member <id>', 'replay only this member')
    .option('--json', 'print the result as JSON')
    .action(async (trace, options) => {
      await (await import('./action.ts')).run({ trace, ...options });
    });
}
