/** Arguments, options and help of `roost compare`. */

import { Argument, type Command, Option } from 'commander';
import { MAX_BUDGET, MAX_COMPARED, MEDIA, PROFILE_NAMES, TOPICS } from '../../../sim/index.ts';
import { wholeNumber } from '../../arguments.ts';

const HELP = `
Without a topic: mutual exclusion, or who may use the pad. Topics:

${Object.entries(TOPICS)
  .map(([topic, what]) => `  ${topic.padEnd(11)} ${what}`)
  .join('\n')}

docs/algorithms/tour.md goes through all of it, and says what each column means.

  roost compare --profile hc12
  roost compare elections --robots 9
  roost compare leases`;

export function addCompareCommand(program: Command): void {
  program
    .command('compare')
    .description('compare Roost with the classic algorithms, over the same simulated radio')
    .addArgument(new Argument('[topic]', 'a single experiment').choices(Object.keys(TOPICS)))
    .addOption(
      new Option('--profile <name>', 'the kind of place and radio (default: lan)').choices(
        PROFILE_NAMES,
      ),
    )
    .addOption(
      new Option(
        '--medium <kind>',
        'one message reaches all, or each receiver needs its own (default: as it is in that place)',
      ).choices(MEDIA),
    )
    .option(
      '--robots <number>',
      'how many robots (default: the usual number, and others beside it)',
      wholeNumber(2, MAX_COMPARED),
    )
    .option(
      '--seed <number>',
      'decides everything that is random (default: 1)',
      wholeNumber(0, MAX_BUDGET),
    )
    .option('--report <file>', 'write a web page with charts')
    .option('--pictures <folder>', 'only draw, as SVG, who says what to whom in each algorithm')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (topic, options) => {
      await (await import('./action.ts')).run({ topic, ...options });
    });
}
