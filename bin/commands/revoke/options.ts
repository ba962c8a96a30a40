/** Arguments, options and help of `roost revoke`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';
import { addKeyChangeOptions } from '../rotate/options.ts';

export function addRevokeCommand(program: Command): void {
  addKeyChangeOptions(addSwarmOptions(program.command('revoke')))
    .description('shut out lost or stolen members: all others get a new key')
    .argument('<ids...>', 'ids of the members')
    .action(async (ids, options) => {
      await (await import('./action.ts')).run({ ids, set: [], ...options });
    });
}
