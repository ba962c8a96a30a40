/** Arguments, options and help of `roost compare`. */

import { Argument, type Command, Option } from 'commander';
import { MAX_BUDGET } from '../../sim/index.ts';
import { MAX_COMPARED, MEDIA, PROFILE_NAMES, TOPICS } from '../../sim/tour/names.ts';
import { wholeNumber } from '../cli/arguments.ts';
import { lazily } from '../cli/shared-options.ts';

const HELP = `
Without a topic, the command compares mutual exclusion algorithms.

Topics:
${Object.entries(TOPICS)
  .map(([topic, what]) => `  ${topic.padEnd(11)} ${what}`)
  .join('\n')}

See docs/algorithms/tour.md for an explanation of each topic and column.

Examples:
  roost compare --profile hc12
  roost compare elections --robots 9
  roost compare leases`;

export function addCompareCommand(program: Command): void {
  program
    .command('compare')
    .description('compare Roost with classic mutual exclusion algorithms')
    .addArgument(new Argument('[topic]', 'experiment to run').choices(Object.keys(TOPICS)))
    .addOption(
      new Option('--profile <name>', 'network and deployment to simulate (default: lan)').choices(
        PROFILE_NAMES,
      ),
    )
    .addOption(
      new Option(
        '--medium <kind>',
        'send one frame to all members, or one frame per receiver (default: depends on the profile)',
      ).choices(MEDIA),
    )
    .option(
      '--robots <number>',
      'number of robots (default: several group sizes, depending on the profile)',
      wholeNumber(2, MAX_COMPARED),
    )
    .option('--seed <number>', 'random seed (default: 1)', wholeNumber(0, MAX_BUDGET))
    .option('--report <file>', 'write an HTML report with charts')
    .option(
      '--pictures <folder>',
      'write an SVG message diagram of each algorithm to this directory, and exit',
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
