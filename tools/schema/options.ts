/** Arguments, options and help of `roost schema`. */

import { Argument, type Command } from 'commander';
import { lazily } from '../cli/shared-options.ts';

const SCHEMAS = ['swarm', 'scenario', 'board-robot', 'board-pad'] as const;

export function addSchemaCommand(program: Command): void {
  program
    .command('schema')
    .description('print the JSON Schema for swarm, scenario or board files')
    .addArgument(new Argument('[file]', 'type of file').choices(SCHEMAS).default('swarm'))
    .action(lazily(() => import('./action.ts')));
}
