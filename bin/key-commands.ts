/** The commands about keys, with their arguments. */

import { type Command, InvalidArgumentError } from 'commander';
import { commaSeparated, duration } from './arguments.ts';

/** `onSwarm` gives a command the options of all that need the swarm file. */
export function addKeyCommands(program: Command, onSwarm: (command: Command) => Command): void {
  program
    .command('keygen')
    .description('make a new key')
    .argument(
      '[file]',
      'where to write it; - prints it (default: swarm.key, swarm.master, release.key)',
    )
    .option('--master', "make the administrator's master, from which members get keys of their own")
    .option('--release', 'make the key that signs what roost flash --ota sends')
    .option('--public', 'with --release: print the public half of the key that is there')
    .action(async (file, options) => {
      await (await import('./commands/keygen/action.ts')).run(file, options);
    });

  onSwarm(program.command('join'))
    .description('give a robot or pad its keys; on a terminal as a QR code')
    .argument('[id]', 'id of the member in the swarm file')
    .option('--out <file>', 'write them to this file; - prints them')
    .option('--ssh <address>', 'write them to user@host, or user@host:path')
    .option(
      '--accept [file]',
      'on the robot or pad: read the keys from a file, or as they are typed',
    )
    .option('--force', 'replace the keys that are there')
    .option('--readmit', 'let a revoked member back in, with a new key of its own')
    .option('--master <file>', "the master (default: swarm.master beside the swarm's key)")
    .action(async (id, options) => {
      await (await import('./commands/join/action.ts')).run({ id, set: [], ...options });
    });

  changesKey(onSwarm(program.command('rotate')))
    .description('give the running swarm a new key, over its radio')
    .option('--again', 'hand out the present key once more, for members that were off')
    .action(async (options) => {
      await (await import('./commands/rotate/action.ts')).run({ set: [], ...options });
    });

  changesKey(onSwarm(program.command('revoke')))
    .description('shut out lost or stolen members: all others get a new key')
    .argument('<ids...>', 'ids of the members')
    .action(async (ids, options) => {
      await (await import('./commands/revoke/action.ts')).run({ ids, set: [], ...options });
    });
}

function changesKey(command: Command): Command {
  return command
    .option('--without <ids>', 'ids of members not to wait for, as r1,r2', commaSeparated)
    .option(
      '--patience <time>',
      'go on after this time without those that do not answer',
      duration('30s or 10min'),
    )
    .option('--overlap <time>', 'how long the old key still works after the change', overlap)
    .option('--master <file>', "the master (default: swarm.master beside the swarm's key)")
    .option('--json', 'print the result as JSON');
}

/** A day: whoever has the old key, a thief as well, is heard for so long. */
const LONGEST_OVERLAP_MS = 86_400_000;

function overlap(text: string): number {
  const ms = duration('30s or 1h')(text);
  if (ms <= LONGEST_OVERLAP_MS) return ms;
  throw new InvalidArgumentError('Write 24h or less.');
}
