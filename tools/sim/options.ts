/** Arguments, options and help of `roost sim`. */

import { type Command, Option } from 'commander';
import { duration, shard, wholeNumber } from '../cli/arguments.ts';
import { leadHelpWith } from '../cli/help.ts';
import { lazily } from '../cli/shared-options.ts';
import { addScenarioOptions } from './scenario-options.ts';

const HELP = `
With -c, the members, timing, links and charging rules come from the swarm file. MQTT and UDP links
are simulated as a perfect network unless you add --radio wifi. Use --robots and --pads to try other
fleet sizes. No key or hardware is required.

With --seeds and no file, each seed also varies the number of robots, the type of pad, the speed and
the clock drift, except for values that you set with options. --trace, --report and --shrink apply
to the first run that fails. The exit code is 6 if a guarantee was violated.`;

const LEAD = {
  examples: [
    'roost sim -c swarm.yaml --radio wifi --work 6h --charge 1h --report day.html',
    'roost sim --robots 12 --pads 2 --work 4h --job 20min --idle 10min',
    'roost sim --seed 7 --faults all --report run.html',
    'roost sim --seed 7 --faults bodies',
    'roost sim --seeds 1..1000 --faults all',
  ],
  common: [
    '--config',
    '--robots',
    '--pads',
    '--battery',
    '--work',
    '--charge',
    '--for',
    '--radio',
    '--faults',
    '--report',
  ],
};

export function addSimCommand(program: Command): void {
  const command = addScenarioOptions(
    program
      .command('sim')
      .description('simulate a swarm, with optional fault injection')
      .argument('[scenario]', 'scenario file or swarm file; options override its settings'),
  )
    .option('--trace <file>', 'write a trace of the run, including every radio message')
    .option('--report <file>', 'write an HTML report of the run')
    .option('--shrink <file>', 'write a minimal scenario that reproduces the violation')
    .addOption(
      new Option(
        '--mix <swarms>',
        'with --seeds, draw only small swarms as roost init sets them up, or only large ones',
      ).choices(['owners', 'large']),
    )
    .option(
      '--shard <i/n>',
      'run only one share of the seeds, for example 2/5 for the second of five',
      shard,
    )
    .option('--threads <number>', 'number of runs to simulate in parallel', wholeNumber(1, 1024))
    .option(
      '--within <time>',
      'stop starting new runs after this much real time',
      duration('10min or 1h30m'),
    )
    .option('--merge <files...>', 'combine the --json results of several shards')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
  leadHelpWith(command, LEAD);
}
