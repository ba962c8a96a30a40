/** Arguments, options and help of `roost explore`. */

import { type Command, Option } from 'commander';
import { MAX_BUDGET, MAX_MODEL_ROBOTS } from '../../sim/index.ts';
import { GUARD_NAMES } from '../../src/protocol/index.ts';
import { wholeNumber } from '../cli/arguments.ts';
import { lazily } from '../cli/shared-options.ts';

export function addExploreCommand(program: Command): void {
  const budget = wholeNumber(0, MAX_BUDGET);
  program
    .command('explore')
    .description('model-check the protocol in a small swarm (for developers)')
    .option('--robots <number>', 'number of robots', wholeNumber(1, MAX_MODEL_ROBOTS))
    .addOption(
      new Option(
        '--guard <guard>',
        'what admits robots to the pad: its controller, a majority of the robots, or the hub and the robots',
      ).choices(GUARD_NAMES),
    )
    .option('--depth <steps>', 'maximum number of steps in a path', wholeNumber(1, 1000))
    .option('--requests <number>', 'maximum pad requests per path', budget)
    .option('--losses <number>', 'maximum lost or delayed frames per path', budget)
    .option('--duplicates <number>', 'maximum duplicated frames per path', budget)
    .option('--crashes <number>', 'maximum crashes per path', budget)
    .option('--time-outs <number>', 'maximum timeouts per path', budget)
    .option('--freezes <number>', 'maximum deadlines missed by frozen members per path', budget)
    .option('--releases <number>', 'maximum release commands from an operator per path', budget)
    .option('--repairs <number>', 'maximum robots removed or added by force per path', budget)
    .option('--joins <number>', 'maximum joins of a fork per path', budget)
    .option(
      '--waits <number>',
      'maximum undisturbed periods that outlast a quarantine per path',
      budget,
    )
    .option(
      '--lease-ms <ms>',
      'lease duration; the heartbeat interval is 300 ms',
      wholeNumber(20, 1e6),
    )
    .option(
      '--max-states <number>',
      'stop each search after this many states',
      wholeNumber(1, 1e8),
      20_000_000,
    )
    .option('--json', 'print the result as JSON')
    .addHelpText(
      'after',
      '\nUnless you specify a bound, the command runs the standard set of searches.\nSee docs/inside/verification.md.',
    )
    .action(lazily(() => import('./action.ts')));
}
