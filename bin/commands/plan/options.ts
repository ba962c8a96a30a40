/** Arguments, options and help of `roost plan`. */

import { type Command, Option } from 'commander';
import { MAX_PADS, MAX_ROBOTS } from '../../../src/protocol/index.ts';
import { collect, distance, duration, wholeNumber } from '../../arguments.ts';
import { DUTY_DEFAULTS } from './duty-defaults.ts';

const HELP = `
How many robots and pads there are, a swarm file can say as well.

  roost plan --robots 12 --pads 2
  roost plan --robots 12 --pads 2 --work 4h --charge 45min --distance 120m
  roost plan -c swarm.yaml`;

export function addPlanCommand(program: Command): void {
  program
    .command('plan')
    .description('will the pads do for the robots, and what would one more change')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MAX_ROBOTS))
    .option('--pads <number>', 'how many charging pads', wholeNumber(1, MAX_PADS))
    .addOption(
      new Option('--work <time>', 'how long a robot works on a full battery')
        .argParser(duration('8h or "8 hours"'))
        .default(DUTY_DEFAULTS.batteryMs, '8h'),
    )
    .addOption(
      new Option('--charge <time>', 'how long an empty battery takes to be full')
        .argParser(duration('45min or 1h30m'))
        .default(DUTY_DEFAULTS.chargeMs, '90min'),
    )
    .option(
      '--drive <time>',
      'how long a robot drives to the pad (default: 1min)',
      duration('30s or 2min'),
    )
    .addOption(
      new Option('--distance <length>', 'or how far that is, as 120m, at half a metre a second')
        .argParser(distance)
        .conflicts('drive'),
    )
    .option('-c, --config <file>', 'the swarm file (default: swarm.yaml, where it is needed)')
    .option('--set <path=value>', 'another value for a setting (repeatable)', collect)
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (options) => {
      (await import('./action.ts')).run({ set: [], ...options });
    });
}
