/** Arguments and options of `roost update-verify`. Only a board's guard calls this hidden command. */

import type { Command } from 'commander';

export function addUpdateVerifyCommand(program: Command): void {
  program
    .command('update-verify', { hidden: true })
    .description('for the guard of a board: whether an update is whole and meant')
    .argument('<folder>', 'a copy of the update that the member cannot reach')
    .requiredOption('-c, --config <file>', 'the swarm file')
    .requiredOption('--last <file>', 'file with the serial of the order that was taken last')
    .action(async (folder, options) => {
      await (await import('./action.ts')).run(folder, options);
    });
}
