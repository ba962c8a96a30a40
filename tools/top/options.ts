/** Arguments, options and help of `roost top`. */

import type { Command } from 'commander';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

export function addTopCommand(program: Command): void {
  addSwarmOptions(program.command('top'))
    .description('show the live status of the swarm in the terminal')
    .option('--json', 'print the current status once as JSON, and exit')
    .action(lazily(() => import('./action.ts')));
}
