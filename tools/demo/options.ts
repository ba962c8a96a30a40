/** Arguments, options and help of `roost demo`. */

import type { Command } from 'commander';
import { FLOOR_LIMITS } from '../../sim/index.ts';
import { MAX_ROBOTS } from '../../src/protocol/index.ts';
import { duration, positiveNumber, wholeNumber } from '../cli/arguments.ts';
import { guardOption, lazily } from '../cli/shared-options.ts';

export function addDemoCommand(program: Command): void {
  program
    .command('demo')
    .description('run a temporary swarm of simulated robots')
    .option('--robots <number>', 'number of robots', wholeNumber(1, MAX_ROBOTS), 5)
    .option('--floor', 'drive the robots in a room with physics')
    .option(
      '--pads <number>',
      'number of docks on the floor (default: 1)',
      wholeNumber(1, FLOOR_LIMITS.pads),
    )
    .option(
      '--for <time>',
      'stop after this time (default: run until you press q or Ctrl-C)',
      duration('30s or 10min'),
    )
    .addOption(guardOption())
    .option('--speed <factor>', 'simulation speed, as a multiple of real time', positiveNumber, 600)
    .option(
      '--program <command>',
      'command that starts your robot program, which controls one extra robot, or all robots on the floor',
    )
    .option('--http <port>', 'also serve the monitor page on this port', wholeNumber(0, 65_535))
    .option('--trace <folder>', 'write a trace file for each member to this directory')
    .option('--trace-frames', 'include radio frames in the trace (required by roost replay)')
    .option('--json', 'print the summary as JSON')
    .action(lazily(() => import('./action.ts'), { for: 'forMs' }));
}
