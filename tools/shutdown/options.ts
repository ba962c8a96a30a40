/** Arguments, options and help of `roost shutdown`. */

import type { Command } from 'commander';
import { duration } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
Robots leave their pads first, but a parked or disabled robot stays where it is.

Members that run as systemd services stay stopped until you start the service
or reboot the board. If some members do not stop, the command lists them and
exits with code 5.`;

export function addShutdownCommand(program: Command): void {
  addSwarmOptions(program.command('shutdown'))
    .description('stop the whole swarm gracefully')
    .option('--reason <text>', "reason to record in the members' logs")
    .option(
      '--patience <time>',
      'how long to wait for robots to undock and members to stop (default: 1m)',
      duration('30s or 2min'),
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
