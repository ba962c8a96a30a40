/** Arguments, options and help of `roost doctor`. */

import type { Command } from 'commander';
import { collect } from '../../arguments.ts';

export function addDoctorCommand(program: Command): void {
  program
    .command('doctor')
    .description('diagnose problems with this machine and its connections')
    .option('-c, --config <file>', 'path to the swarm file (default: swarm.yaml, if present)')
    .option('--set <path=value>', 'override a setting (repeatable)', collect)
    .option('--as <id>', 'test the broker login, radio module and UDP port of this member')
    .option('--json', 'print the result as JSON')
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
