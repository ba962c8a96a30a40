/** Arguments, options and help of `roost explore`. */

import { type Command, Option } from 'commander';
import { MAX_BUDGET, MAX_MODEL_ROBOTS } from '../../../sim/index.ts';
import { wholeNumber } from '../../arguments.ts';
import { GUARDS } from '../../shared-options.ts';

export function addExploreCommand(program: Command): void {
  const budget = wholeNumber(0, MAX_BUDGET);
  program
    .command('explore')
    .description('for developers: try every order of events in a tiny swarm')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MAX_MODEL_ROBOTS))
    .addOption(new Option('--guard <guard>', 'who lets robots onto the pad').choices(GUARDS))
    .option('--depth <steps>', 'the longest path', wholeNumber(1, 1000))
    .option('--requests <number>', 'how often a robot asks for the pad', budget)
    .option('--losses <number>', 'how often a member misses a frame', budget)
    .option('--duplicates <number>', 'how often a frame comes twice', budget)
    .option('--crashes <number>', 'how often a member crashes', budget)
    .option('--time-outs <number>', 'how often time passes', budget)
    .option('--freezes <number>', 'how often a member sleeps through its time', budget)
    .option('--releases <number>', 'how often a person takes the pad from a robot', budget)
    .option('--lease-ms <ms>', 'how long a lease lasts; beats come every 300', wholeNumber(20, 1e6))
    .option('--max-states <number>', 'give up after so many', wholeNumber(1, 1e8), 20_000_000)
    .option('--json', 'print the result as JSON')
    .addHelpText('after', '\nWithout options it goes through the usual searches.')
    .action(async (options) => {
      (await import('./action.ts')).run(options);
    });
}
