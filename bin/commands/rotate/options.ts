/** Arguments, options and help of `roost rotate`. */

import { type Command, InvalidArgumentError } from 'commander';
import { commaSeparated, duration } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

/** The old key, even a stolen one, stays valid during the overlap, so a day is the limit. */
const MAX_OVERLAP_MS = 86_400_000;

export function addRotateCommand(program: Command): void {
  addKeyChangeOptions(addSwarmOptions(program.command('rotate')))
    .description('give the running swarm a new key, over its radio')
    .option('--again', 'hand out the present key once more, for members that were off')
    .action(async (options) => {
      await (await import('./action.ts')).run({ set: [], ...options });
    });
}

/** Adds the options that `rotate` and `revoke` share. */
export function addKeyChangeOptions(command: Command): Command {
  return command
    .option('--without <ids>', 'ids of members not to wait for, as r1,r2', commaSeparated)
    .option(
      '--patience <time>',
      'go on after this time without those that do not answer',
      duration('30s or 10min'),
    )
    .option('--overlap <time>', 'how long the old key still works after the change', parseOverlap)
    .option('--master <file>', "the master (default: swarm.master beside the swarm's key)")
    .option('--json', 'print the result as JSON');
}

function parseOverlap(text: string): number {
  const ms = duration('30s or 1h')(text);
  if (ms <= MAX_OVERLAP_MS) return ms;
  throw new InvalidArgumentError('Write 24h or less.');
}
