/** Arguments, options and help of `roost ether`. */

import type { Command } from 'commander';
import { MAX_BUDGET } from '../../../sim/index.ts';
import { wholeNumber } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
While it runs, type commands: unplug a member, jam the channel, lose messages, cut links. help lists them.`;

export function addEtherCommand(program: Command): void {
  addSwarmOptions(program.command('ether'))
    .description('simulate the radio channel: serial ports that act like radio modules')
    .option('--radio <name>', 'which radio (default: the one that the timing of the swarm is for)')
    .option('--seed <number>', 'decides which messages are lost', wholeNumber(0, MAX_BUDGET), 1)
    .option(
      '--loss <percent>',
      'how many of 100 messages a receiver misses',
      wholeNumber(0, 100),
      0,
    )
    .option('--json', 'print what happens as JSON, one document per line')
    .addHelpText('after', HELP)
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
