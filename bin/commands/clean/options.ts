/** Arguments, options and help of `roost clean`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
A broker retains the last messages of each robot and pad, so a renamed or removed member still appears in the
monitor and in Home Assistant. Other swarms are not affected.`;

export function addCleanCommand(program: Command): void {
  addSwarmOptions(program.command('clean'))
    .description('clear the retained messages of former robots and pads')
    .option('--dry-run', 'only list what would be cleared')
    .option('--all', 'also clear current members and the monitor')
    .option('--force', 'also clear members that are online')
    .option('--member <id...>', 'also look for these former members by name (needed on RabbitMQ)')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
