/** The commands about what stands on the broker, with their arguments. */

import type { Command } from 'commander';

/** `onSwarm` gives a command the options of all that need the swarm file. */
export function addBrokerCommands(program: Command, onSwarm: (command: Command) => Command): void {
  onSwarm(program.command('clean'))
    .description('clear what former robots and pads have left on the broker')
    .option('--dry-run', 'only tell what would be removed')
    .option('--all', 'also of those in the swarm file, and of the monitor')
    .option('--force', 'also of those that are online')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', CLEAN_HELP)
    .action(async (options) => {
      await (await import('./commands/clean/action.ts')).run({ set: [], ...options });
    });
}

const CLEAN_HELP = `
A broker keeps the last message of each robot and pad. One that was renamed or removed therefore still shows on
pages and in Home Assistant. Other swarms are left alone.`;
