/** Orders the help for a new owner. What it leaves out still works, and is still completed and suggested. */

import { type Command, Help } from 'commander';

const COMMON_COMMANDS: readonly string[] = [
  ...['top', 'logs', 'charge', 'release', 'hold', 'park', 'disable', 'resume', 'doctor'],
  ...['init', 'check', 'flash', 'bench'],
  ...['demo', 'plan', 'sim'],
];

const [COMMON, OTHER] = ['Common options:', 'Other options:'];

export function listsAllCommands(program: Command): boolean {
  return program.args.includes('--all');
}

/** Call this after adding the commands, which would inherit it. */
export function shortenHelp(program: Command): void {
  program.configureHelp({
    formatHelp(command, helper) {
      if (!listsAllCommands(program)) {
        helper.visibleCommands = ({ commands }) =>
          commands.filter((one) => COMMON_COMMANDS.includes(one.name()));
        helper.subcommandTerm = (one) =>
          Help.prototype.subcommandTerm(one).replace(' [options]', '');
      }
      return Help.prototype.formatHelp.call(helper, command, helper);
    },
  });
}

interface Lead {
  readonly examples: readonly string[];
  /** Long names, in the order of the help. */
  readonly common: readonly string[];
}

/** Starts the help of a command that has many options with its examples and its common options. */
export function leadHelpWith(command: Command, { examples, common }: Lead): void {
  const lines = examples.map((example) => `  ${example}`);
  const place = (long = ''): number =>
    common.includes(long) ? common.indexOf(long) : common.length;
  command.configureHelp({
    commandDescription: () => [command.description(), '', 'Examples:', ...lines].join('\n'),
    groupItems<Item>(_: Item[], visible: Item[]): Map<string, Item[]> {
      const placeOf = (item: Item): number => place((item as { long?: string }).long);
      const sorted = visible.toSorted((one, other) => placeOf(one) - placeOf(other));
      return Map.groupBy(sorted, (item) => (placeOf(item) < common.length ? COMMON : OTHER));
    },
  });
}
