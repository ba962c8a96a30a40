/** Describes the commands for completion scripts, based on the tree that also parses them. */

import type { Command } from 'commander';

export interface OptionSpec {
  /** `--config` */
  readonly long: string;
  /** `-c`, or null. */
  readonly short: string | null;
  readonly description: string;
  /** The name of the value, such as `file`. Null for a flag. */
  readonly value: string | null;
  /** The allowed values. Empty if any value is allowed. */
  readonly choices: readonly string[];
}

export interface CommandSpec {
  readonly name: string;
  readonly description: string;
  readonly options: readonly OptionSpec[];
  /** The allowed values of the first argument. Empty if any value is allowed. */
  readonly choices: readonly string[];
  readonly takesArgument: boolean;
}

export function commandSpecsOf(program: Command): CommandSpec[] {
  // Leaves out hidden commands, and the built-in `help`, which is added below.
  const visible = program
    .createHelp()
    .visibleCommands(program)
    .filter((command) => program.commands.includes(command));
  const commands = visible.map((command) => ({
    name: command.name(),
    description: command.description(),
    options: command.createHelp().visibleOptions(command).map(optionSpecOf),
    choices: command.registeredArguments[0]?.argChoices ?? [],
    takesArgument: command.registeredArguments.length > 0,
  }));
  const help = {
    name: 'help',
    description: 'print help for a command',
    options: [],
    choices: commands.map(({ name }) => name),
    takesArgument: true,
  };
  return [...commands, help];
}

function optionSpecOf(option: {
  readonly long?: string | undefined;
  readonly short?: string | undefined;
  readonly flags: string;
  readonly description: string;
  readonly argChoices?: readonly string[] | undefined;
}): OptionSpec {
  return {
    long: option.long ?? option.flags,
    short: option.short ?? null,
    description: option.description,
    value: /<([^>]+)>/.exec(option.flags)?.[1] ?? null,
    choices: option.argChoices ?? [],
  };
}
