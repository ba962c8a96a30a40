/** Arguments, options and help of `roost board`. */

import type { Command } from 'commander';
import { MAX_BUDGET } from '../../../sim/index.ts';
import { duration, positiveNumber, wholeNumber } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
While it runs, type commands: weld a relay, break a contact, unplug a board. help lists them.

  roost board -c swarm.yaml --speed 60
  roost board --pty /tmp/uno --board pad-uno`;

export function addBoardCommand(program: Command): void {
  addSwarmOptions(program.command('board'))
    .description('simulate Arduinos at serial ports: real firmware, simulated robots and pads')
    .option('--pty <path>', 'only one board, at this port (default: all boards of the swarm)')
    .option('--board <file>', 'with --pty: the board file (default: robot-uno)')
    .option(
      '--firmware <name>',
      'standard, roost, a HEX file or none (default: as the board file says)',
    )
    .option('--boot-loader <file>', 'HEX file of a boot loader, so that the boards can be flashed')
    .option(
      '--speed <factor>',
      'how many times faster than real ones the batteries drain and charge',
      positiveNumber,
      1,
    )
    .option('--battery <percent>', 'charge of all robots at the start', wholeNumber(0, 100), 60)
    .option('--drive <time>', 'how long a robot drives to the pad', duration('3s or 1min'), 3000)
    .option('--seed <number>', 'decides the noise of the sensors', wholeNumber(0, MAX_BUDGET), 1)
    .option('--json', 'print what happens as JSON, one document per line')
    .addHelpText('after', HELP)
    .action(async ({ drive: driveMs, ...options }) => {
      await (await import('./action.ts')).run({ set: [], driveMs, ...options });
    });
}
