/** Arguments, options and help of `roost replay`. */

import type { Command } from 'commander';
import { lazily } from '../cli/shared-options.ts';

export function addReplayCommand(program: Command): void {
  program
    .command('replay')
    .description('replay a recorded trace and report differences')
    .argument('<trace>', 'trace file recorded with --trace-frames')
    .option('--member <id>', 'replay only this member')
    .option('--json', 'print the result as JSON')
    .action(lazily(() => import('./action.ts')));
}
