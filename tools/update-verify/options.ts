/** Arguments and options of `roost update-verify`. Only a board's guard calls this hidden command. */

import type { Command } from 'commander';
import { lazily } from '../cli/shared-options.ts';

export function addUpdateVerifyCommand(program: Command): void {
  program
    .command('update-verify', { hidden: true })
    .description('verify the signature and contents of an update (internal)')
    .argument('<folder>', 'directory with a copy of the update that the member cannot modify')
    .requiredOption('-c, --config <file>', 'path to the swarm file')
    .requiredOption('--last <file>', 'file with the serial number of the last accepted update')
    .action(lazily(() => import('./action.ts')));
}
