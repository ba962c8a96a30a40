/** Arguments, options and help of `roost revoke`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../cli/shared-options.ts';
import { addKeyChangeOptions } from '../rotate/options.ts';

export function addRevokeCommand(program: Command): void {
  addKeyChangeOptions(addSwarmOptions(program.command('revoke')))
    .description('lock out lost or stolen members by rotating the key')
    .argument('<ids...>', 'IDs of the members to revoke')
    .action(async (ids, options) => {
      await (await import('./action.ts')).run({ ids, set: [], ...options });
    });
}
