/** Arguments, options and help of `roost check`. */

import { type Command, Option } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';

export function addCheckCommand(program: Command): void {
  addSwarmOptions(program.command('check'))
    .description('check a swarm file and its key for mistakes')
    .option('--json', 'print the result as JSON')
    .addOption(
      new Option(
        '--compile-for <path>',
        'print what a member of this release starts with, where the swarm file lies at this path',
      ).hideHelp(),
    )
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
