/** Arguments, options and help of `roost check`. */

import { type Command, Option } from 'commander';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

export function addCheckCommand(program: Command): void {
  addSwarmOptions(program.command('check'))
    .description('validate a swarm file and its key')
    .option('--json', 'print the result as JSON')
    .addOption(
      new Option(
        '--settings',
        'print the complete settings as YAML, with the implied ones and the defaults',
      ).conflicts('json'),
    )
    .addOption(
      new Option(
        '--compile-for <path>',
        'print the cached configuration for a member of this release whose swarm file is at this path',
      ).hideHelp(),
    )
    .action(lazily(() => import('./action.ts')));
}
