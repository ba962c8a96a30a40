/** Arguments, options and help of `roost rotate` and `roost revoke`. */

import { type Command, InvalidArgumentError } from 'commander';
import { commaSeparated, duration } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

/** The old key, even a stolen one, stays valid during the overlap, so a day is the limit. */
const MAX_OVERLAP_MS = 86_400_000;

export function addRotateCommand(program: Command): void {
  addKeyChangeOptions(addSwarmOptions(program.command('rotate')))
    .description('distribute a new key to the running swarm')
    .option('--again', 'resend the current key to members that were offline')
    .action(lazily(() => import('./action.ts')));
}

export function addRevokeCommand(program: Command): void {
  addKeyChangeOptions(addSwarmOptions(program.command('revoke')))
    .description('lock out lost or stolen members by rotating the key')
    .argument('<ids...>', 'IDs of the members to revoke')
    .action(lazily(() => import('./action.ts')));
}

/** Adds the options that `rotate` and `revoke` share. */
export function addKeyChangeOptions(command: Command): Command {
  return command
    .option('--without <ids>', 'do not wait for these members, for example r1,r2', commaSeparated)
    .option(
      '--patience <time>',
      'after this time, continue without members that have not responded',
      duration('30s or 10min'),
    )
    .option(
      '--overlap <time>',
      'how long members still accept the old key after the switch',
      parseOverlap,
    )
    .option('--master <file>', 'master key file (default: swarm.master next to the swarm key)')
    .option('--json', 'print the result as JSON');
}

function parseOverlap(text: string): number {
  const ms = duration('30s or 1h')(text);
  if (ms <= MAX_OVERLAP_MS) return ms;
  throw new InvalidArgumentError('The maximum is 24h.');
}
