/** Arguments, options and help of `roost ether`. */

import type { Command } from 'commander';
import { MAX_BUDGET } from '../../sim/index.ts';
import { wholeNumber } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
While it is running, you can type commands to unplug a radio, jam the channel, drop frames or
cut links. Type help to list them.`;

export function addEtherCommand(program: Command): void {
  addSwarmOptions(program.command('ether'))
    .description('simulate radio modules on virtual serial ports')
    .option('--radio <name>', "radio profile to simulate (default: the swarm's timing profile)")
    .option('--seed <number>', 'random seed for frame loss', wholeNumber(0, MAX_BUDGET), 1)
    .option(
      '--loss <percent>',
      'percentage of frames that each receiver loses',
      wholeNumber(0, 100),
      0,
    )
    .option('--json', 'print events as JSON, one object per line')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
