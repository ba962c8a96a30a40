/** Arguments, options and help of `roost up`. */

import type { Command } from 'commander';
import { duration, wholeNumber } from '../cli/arguments.ts';
import { addRepairOptions, addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
If the swarm file uses a broker on this machine and none is running, this
command starts one. Members that crash are restarted automatically. Members
that you have added to the file or deleted from it join or leave the swarm.
If the file names a hub, this command runs a private trial that no board hears.
Other commands then require --trial, or --no-trial for the real robots.

Examples:
  roost up -c orchard/swarm.yaml
  roost up --http 8080
  roost up p1 r1 --for 10m`;

export function addUpCommand(program: Command): void {
  addRepairOptions(addSwarmOptions(program.command('up')))
    .description('start and supervise the members that can run on this machine')
    .argument('[ids...]', 'IDs of the robots and pads to start; omit to start all')
    .option(
      '--for <time>',
      'stop after this time (default: run until you press q or Ctrl-C)',
      duration('10min or 8h'),
    )
    .option('--logs <folder>', 'directory for the log files (default: logs in the state directory)')
    .option(
      '--http <port>',
      'also serve the monitor page on this port; 0 picks a free port',
      wholeNumber(0, 65_535),
    )
    .option('--yes', 'confirm the removal of members')
    .option('--json', 'print only the final summary, as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts'), { for: 'forMs' }));
}
