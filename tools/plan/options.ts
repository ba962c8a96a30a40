/** Arguments, options and help of `roost plan`. */

import { type Command, Option } from 'commander';
import { MAX_PADS, MAX_ROBOTS } from '../../src/protocol/index.ts';
import { distance, duration, wholeNumber } from '../cli/arguments.ts';
import { addSetOption } from '../cli/shared-options.ts';
import { BATTERY_HELP, DUTY_DEFAULTS } from './duty-defaults.ts';

const HELP = `
Specify the number of robots and pads, or read them from a swarm file.

Examples:
  roost plan --robots 12 --pads 2
  roost plan --robots 12 --pads 2 --work 4h --charge 45min --distance 120m
  roost plan -c swarm.yaml --battery turtlebot4
  roost plan -c swarm.yaml --battery log.csv`;

export function addPlanCommand(program: Command): void {
  const command = program
    .command('plan')
    .description('estimate how many pads you need')
    .option('--robots <number>', 'number of robots', wholeNumber(1, MAX_ROBOTS))
    .option('--pads <number>', 'number of charging pads', wholeNumber(1, MAX_PADS))
    .addOption(
      new Option('--work <time>', 'runtime on a full battery')
        .argParser(duration('8h or "8 hours"'))
        .default(DUTY_DEFAULTS.batteryMs, '8h'),
    )
    .addOption(
      new Option('--charge <time>', 'time to charge from empty to full')
        .argParser(duration('45min or 1h30m'))
        .default(DUTY_DEFAULTS.chargeMs, '90min'),
    )
    .option('--drive <time>', 'time to drive to a pad (default: 1min)', duration('30s or 2min'))
    .addOption(
      new Option(
        '--distance <length>',
        'distance to a pad, such as 120m, driven at 0.5 m/s (instead of --drive)',
      )
        .argParser(distance)
        .conflicts('drive'),
    )
    .option('--battery <list>', BATTERY_HELP)
    .option('-c, --config <file>', 'path to the swarm file (default: swarm.yaml, if needed)');
  addSetOption(command)
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (options) => {
      const given = (name: string) =>
        command.getOptionValueSource(name) === 'default' ? undefined : options[name];
      const times = { work: given('work'), charge: given('charge') };
      await (await import('./action.ts')).run({ ...options, ...times });
    });
}
