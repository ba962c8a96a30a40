/** Arguments, options and help of `roost bench`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
Stop the member first: two programs can't share a board. Everything that was switched on is off at the end.

A robot with a program of its own is told approach, leave and stop, and what it answers is shown. With --check it drives to
the pad and back by itself: clear its way first.

  roost bench r2
  roost bench r2 --check
  roost bench r2 calibrate 7.62
  roost bench p1 deadman --yes`;

export function addBenchCommand(program: Command): void {
  addSwarmOptions(program.command('bench'))
    .description('test one board by hand: watch its sensors, switch motors and relay, calibrate')
    .argument('<id>', 'id of a robot or a pad in the swarm file')
    .argument('[command...]', 'a single command (default: a panel, or commands from a pipe)')
    .option('--yes', 'do not ask before motors, relay or board file are touched')
    .option('--json', 'print the readings every second as JSON; with read, once')
    .option(
      '--check',
      'test the program that drives the robot with everything that can happen, and say what is wrong',
    )
    .addHelpText('after', HELP)
    .action(async (id, args, options) => {
      await (await import('./action.ts')).run({ id, args, set: [], ...options });
    });
}
