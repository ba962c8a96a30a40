/** Arguments, options and help of `roost sim`. */

import type { Command } from 'commander';
import { duration, shard, wholeNumber } from '../../arguments.ts';
import { addScenarioOptions } from './scenario-options.ts';

const HELP = `
With -c, the members, timing, links and charging rules come from the swarm file. MQTT and UDP links are a perfect
network unless you add --radio wifi. --robots and --pads try other numbers. No key or hardware is needed.

With --seeds, each run also has another number of robots, kind of pad, speed and quality of clocks, unless an
option or a file says them. --trace, --report and --shrink show the first run that failed. Exit code 6: a promise
was broken.

  roost sim -c swarm.yaml --radio wifi --work 6h --charge 1h --report day.html
  roost sim --robots 12 --pads 2 --work 4h --job 20min --idle 10min
  roost sim --seed 7 --faults all --report run.html
  roost sim --seed 7 --faults bodies
  roost sim --seeds 1..1000 --faults all`;

export function addSimCommand(program: Command): void {
  addScenarioOptions(
    program
      .command('sim')
      .description('simulate the swarm, with everything that can go wrong')
      .argument('[scenario]', 'a scenario file or a swarm file; options override it'),
  )
    .option('--trace <file>', 'record the run in this file, every radio message too')
    .option('--report <file>', 'write a web page that shows the run')
    .option('--shrink <file>', 'write the smallest scenario that still breaks the same promise')
    .option(
      '--shard <i/n>',
      'run only a part of the seeds, as 2/5: the second of five parts',
      shard,
    )
    .option('--threads <number>', 'how many runs at once', wholeNumber(1, 1024))
    .option(
      '--within <time>',
      'start no new run after this much real time',
      duration('10min or 1h30m'),
    )
    .option('--merge <files...>', 'add up the --json results of several parts')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (scenario, options) => {
      await (await import('./action.ts')).run({ scenario, ...options });
    });
}
