/** Arguments, options and help of `roost clean`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
A broker keeps the last message of each robot and pad. One that was renamed or removed therefore still shows on
pages and in Home Assistant. Other swarms are left alone.`;

export function addCleanCommand(program: Command): void {
  addSwarmOptions(program.command('clean'))
    .description('clear what former robots and pads have left on the broker')
    .option('--dry-run', 'only tell what would be removed')
    .option('--all', 'also of those in the swarm file, and of the monitor')
    .option('--force', 'also of those that are online')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}
