/** Arguments, options and help of `roost up`. */

import type { Command } from 'commander';
import { duration, wholeNumber } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
If the file expects a broker on this machine and none is running, one is started. Whatever crashes is started again.

  roost up -c orchard/swarm.yaml
  roost up --http 8080
  roost up p1 r1 --for 10m`;

export function addUpCommand(program: Command): void {
  addSwarmOptions(program.command('up'))
    .description('start all robots and pads that can run on this machine, and watch them')
    .argument('[ids...]', 'ids of robots and pads: start only these')
    .option(
      '--for <time>',
      'end after this time (default: at q or Ctrl-C)',
      duration('10min or 8h'),
    )
    .option(
      '--logs <folder>',
      'folder for the logs, one file for each (default: logs in the state folder)',
    )
    .option(
      '--http <port>',
      'also serve the monitor page on this port; 0 picks a free one',
      wholeNumber(0, 65_535),
    )
    .option('--json', 'print only a summary at the end, as JSON')
    .addHelpText('after', HELP)
    .action(async (ids, { for: forMs, ...options }) => {
      await (await import('./action.ts')).run({ ids, set: [], ...options, forMs });
    });
}
