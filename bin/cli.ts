/** The roost command. Data goes to stdout, messages go to stderr. */

import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { rejectTypographicDashes } from '../tools/cli/arguments.ts';
import { fail, guardOutput } from '../tools/cli/errors.ts';
import { buildProgram } from './program.ts';

/** Leaves out the values of options and the names of files, which may start with any character. */
function possibleOptions(program: Command, args: readonly string[]): string[] {
  const withValue = (command: Command): (string | undefined)[] => [
    ...command.options.flatMap(({ required, short, long }) => (required ? [short, long] : [])),
    ...command.commands.flatMap(withValue),
  ];
  const takesValue = new Set(withValue(program));
  return args.filter((word, index) => !takesValue.has(args[index - 1] ?? '') && !existsSync(word));
}

guardOutput();
process.on('uncaughtException', fail);

try {
  const program = buildProgram();
  rejectTypographicDashes(possibleOptions(program, process.argv.slice(2)));
  await program.parseAsync();
} catch (error) {
  fail(error);
}
