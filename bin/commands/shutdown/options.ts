/** Arguments, options and help of `roost shutdown`. */

import type { Command } from 'commander';
import { duration } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
Members under systemd stay stopped until somebody starts them, or their boards. Exit code 5: some did not stop;
they are named.`;

export function addShutdownCommand(program: Command): void {
  addSwarmOptions(program.command('shutdown'))
    .description('stop the whole swarm; robots leave their pads first')
    .option('--reason <text>', 'why, for the logs of the members')
    .option(
      '--patience <time>',
      'how long robots may take to leave their pads, and all to stop (default: 1m)',
      duration('30s or 2min'),
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
