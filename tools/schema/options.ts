/** Arguments, options and help of `roost schema`. */

import { Argument, type Command } from 'commander';

const SCHEMAS = ['swarm', 'scenario', 'board-robot', 'board-pad'] as const;

export function addSchemaCommand(program: Command): void {
  program
    .command('schema')
    .description('print the JSON Schema for swarm, scenario or board files')
    .addArgument(new Argument('[file]', 'type of file').choices(SCHEMAS).default('swarm'))
    .action(async (file) => {
      (await import('./action.ts')).run(file);
    });
}
