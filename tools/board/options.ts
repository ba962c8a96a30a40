/** Arguments, options and help of `roost board`. */

import type { Command } from 'commander';
import { MAX_BUDGET } from '../../sim/index.ts';
import { duration, positiveNumber, wholeNumber } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
While it runs, you can type commands to inject faults, such as a welded relay or an unplugged board. Type help to list them.

Examples:
  roost board -c swarm.yaml --speed 60
  roost board --pty /tmp/uno --board pad-uno`;

export function addBoardCommand(program: Command): void {
  addSwarmOptions(program.command('board'))
    .description('simulate Arduino boards on virtual serial ports')
    .option(
      '--pty <path>',
      'simulate a single board on this port (default: all boards of the swarm)',
    )
    .option('--board <file>', 'with --pty: the board file (default: robot-uno)')
    .option(
      '--firmware <name>',
      'firmware to run: standard, roost, a HEX file or none (default: from the board file)',
    )
    .option('--boot-loader <file>', 'HEX file of a boot loader, which lets you flash the boards')
    .option('--speed <factor>', 'speed-up factor for battery drain and charging', positiveNumber, 1)
    .option('--battery <percent>', 'initial battery level of all robots', wholeNumber(0, 100), 60)
    .option(
      '--drive <time>',
      'time that a robot takes to reach the pad',
      duration('3s or 1min'),
      3000,
    )
    .option('--seed <number>', 'random seed for sensor noise', wholeNumber(0, MAX_BUDGET), 1)
    .option('--json', 'print events as JSON, one object per line')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts'), { drive: 'driveMs' }));
}
