/** Options that several commands declare in the same way. */

import { type Command, Option } from 'commander';
import { GUARD_NAMES } from '../../src/protocol/pad-guards.ts';
import { collect, commaSeparated } from './arguments.ts';

export function guardOption(note = ''): Option {
  const description = `what admits robots to a pad: its controller, a majority of the robots, or the hub with one robot and else all robots${note}`;
  return new Option('--guard <guard>', description).choices(GUARD_NAMES).default('controller');
}

export interface SwarmOptions {
  readonly config: string;
  readonly set: readonly string[];
  readonly json?: boolean | undefined;
}

/** Adds the options of a command that requires the swarm file. */
export function addSwarmOptions(command: Command): Command {
  return addSetOption(
    command.option('-c, --config <file>', 'path to the swarm file', 'swarm.yaml'),
  );
}

export function addSetOption(command: Command): Command {
  // Unlike the option's own default, this one stays out of the help.
  return command
    .option('--set <path=value>', 'override a setting (repeatable)', collect)
    .setOptionValueWithSource('set', [], 'default');
}

/**
 * A handler that loads a command's action, and passes it the arguments and options by their names.
 * `renamed` gives other names to some, for example to state a unit.
 */
export function lazily(
  load: () => Promise<{ run(command: never): unknown }>,
  renamed: Readonly<Record<string, string>> = {},
): (this: Command) => Promise<void> {
  return async function () {
    const args = this.registeredArguments.map((one, at) => [one.name(), this.processedArgs[at]]);
    const values = [...args, ...Object.entries(this.opts())];
    const named = values.map(([name, value]) => [renamed[name] ?? name, value]);
    await (await load()).run(Object.fromEntries(named) as never);
  };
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
