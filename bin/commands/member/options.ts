/** Arguments, options and help of `roost member`. */

import { Argument, type Command } from 'commander';
import { duration, wholeNumber } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const OPERATIONS = ['add', 'remove', 'replace', 'rank'] as const;
const DEFAULT_TIMEOUT_MS = 30_000;
const MAX_RANK = 2 ** 32 - 1;

const HELP = `
  roost member add r13      write a new robot into the swarm file; again once it is running
  roost member add p2 --pad write a new pad into the swarm file
  roost member remove r3
  roost member replace r3   it lost its disk: it votes again, with the one that it has now
  roost member rank r3 9`;

export function addMemberCommand(program: Command): void {
  addSwarmOptions(program.command('member'))
    .description('add a robot or a pad, remove a robot, replace its disk, change its rank')
    .addArgument(new Argument('<how>', 'what to change').choices(OPERATIONS))
    .argument('<id>', 'id of the robot or pad')
    .argument('[rank]', 'with add and rank: its rank; the highest leads', wholeNumber(0, MAX_RANK))
    .option('--pad', 'with add: the new member is a pad')
    .option(
      '--like <id>',
      'with add: copy the settings of this member (default: the last real one)',
    )
    .option('--board <yaml>', 'with add: the board of the new member, as in the swarm file')
    .option('--address <host:port>', 'with add: its UDP address, if the file lists one per member')
    .option(
      '--patience <time>',
      'how long to wait until most robots agree (default: 30s)',
      duration('30s or 2min'),
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (how, id, rank, { patience: timeoutMs = DEFAULT_TIMEOUT_MS, ...options }) => {
      const { run } = await import('./action.ts');
      await run({ set: [], ...options, how, id, rank, patience: timeoutMs });
    });
}
