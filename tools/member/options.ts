/** Arguments, options and help of `roost member`. */

import { Argument, type Command, Option } from 'commander';
import { duration, wholeNumber } from '../cli/arguments.ts';
import { addRepairOptions, addSwarmOptions, lazily } from '../cli/shared-options.ts';

const OPERATIONS = ['add', 'remove', 'replace', 'rank', 'relearn'] as const;
const MAX_RANK = 2 ** 32 - 1;

const HELP = `
Examples:
  roost member add r13       add r13 to the swarm file; it joins when flashed
  roost member add p2 --pad  add the pad p2 to the swarm file
  roost member remove r3     remove r3, or a pad, from the running swarm
  roost member replace r3    let r3 vote again after it has lost its saved state
  roost member rank r3 9     change the rank of r3 to 9
  roost member relearn r3    make r3 forget what it has learned about its battery`;

export function addMemberCommand(program: Command): void {
  addRepairOptions(addSwarmOptions(program.command('member')))
    .description('add, remove, replace or re-rank a member, or relearn a battery')
    .addArgument(new Argument('<how>', 'change to make').choices(OPERATIONS))
    .argument('<id>', 'ID of the robot or pad')
    .argument(
      '[rank]',
      'with add or rank: election priority (the highest rank wins)',
      wholeNumber(0, MAX_RANK),
    )
    .option('--pad', 'with add: add a pad instead of a robot')
    .option(
      '--like <id>',
      'with add: copy the settings of this member (default: the last one that is not simulated)',
    )
    .option('--board <yaml>', 'with add: board setting of the new member, in swarm file syntax')
    .option(
      '--address <host:port>',
      'with add: UDP address, if the swarm file lists one per member',
    )
    .option(
      '--patience <time>',
      'how long to wait for a reply, or for a majority to agree (default: 30s)',
      duration('30s or 2min'),
    )
    .addOption(
      new Option(
        '--yes',
        'confirms nothing: a repair needs the options that name robots',
      ).hideHelp(),
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
