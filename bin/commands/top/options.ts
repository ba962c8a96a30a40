/** Arguments, options and help of `roost top`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';

export function addTopCommand(program: Command): void {
  addSwarmOptions(program.command('top'))
    .description('watch the swarm on this terminal')
    .option('--json', 'print what is known of the swarm once, as JSON')
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
