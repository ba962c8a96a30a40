/** Arguments, options and help of `roost clean`. */

import type { Command } from 'commander';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
The broker retains the last messages of each robot and pad, so a renamed or
removed member still appears in the monitor and in Home Assistant. This command
deletes those messages. It does not affect other swarms on the same broker.`;

export function addCleanCommand(program: Command): void {
  addSwarmOptions(program.command('clean'))
    .description('delete the retained MQTT messages of former members')
    .option('--dry-run', 'list the topics without clearing them')
    .option('--all', 'also clear the topics of current members and the monitor')
    .option('--force', 'clear topics even if their members are online')
    .option('--member <id...>', 'also check these former members (required on RabbitMQ)')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
