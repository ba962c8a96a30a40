/** Options that several commands declare in the same way. */

import { type Command, Option } from 'commander';
import { GUARD_NAMES } from '../../src/protocol/pad-guards.ts';
import { collect, commaSeparated } from './arguments.ts';

export const GUARDS = GUARD_NAMES;

export function guardOption(note = ''): Option {
  const description = `what admits robots to a pad: its controller, a majority of the robots, or the hub with one robot and else all robots${note}`;
  return new Option('--guard <guard>', description).choices(GUARDS).default('controller');
}

/** Adds the options of a command that requires the swarm file. */
export function addSwarmOptions(command: Command): Command {
  return command
    .option('-c, --config <file>', 'path to the swarm file', 'swarm.yaml')
    .option('--set <path=value>', 'override a setting (repeatable)', collect);
}

/** Adds the statements that a repair needs (docs/run/fleet.md). */
export function addRepairOptions(command: Command): Command {
  return command
    .option(
      '--switched-off <ids>',
      'state that these members are switched off, not just out of range (comma-separated)',
      commaSeparated,
    )
    .option(
      '--erased <ids>',
      'state that the old SD cards of these robots are erased (comma-separated)',
      commaSeparated,
    );
}
