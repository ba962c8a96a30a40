/** Orders the help for a new owner. What it leaves out still works, and is still completed and suggested. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Help } from 'commander';

const COMMON_COMMANDS: readonly string[] = [
  ...['top', 'logs', 'charge', 'release', 'hold', 'park', 'disable', 'resume', 'doctor'],
  ...['init', 'check', 'test', 'flash', 'bench'],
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

/** The absolute path of docs/ in the checkout or the npm package. Null on a board, which has none. */
export function manualFolder(): string | null {
  // In the package, this file appears to be in dist/share/tools/cli.
  const isBundled = !existsSync(import.meta.filename);
  const folder = join(import.meta.dirname, isBundled ? '../../../../docs' : '../../docs');
  return existsSync(join(folder, 'README.md')) ? folder : null;
}
