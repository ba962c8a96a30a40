/** Arguments, options and help of `roost demo`. */

import type { Command } from 'commander';
import { MAX_ROBOTS } from '../../../src/protocol/index.ts';
import { duration, positiveNumber, wholeNumber } from '../../arguments.ts';
import { guardOption } from '../../shared-options.ts';

export function addDemoCommand(program: Command): void {
  program
    .command('demo')
    .description('try it out: a swarm of simulated robots on this machine')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MAX_ROBOTS), 5)
    .option(
      '--for <time>',
      'end after this time (default: at q or Ctrl-C)',
      duration('30s or 10min'),
    )
    .addOption(
      guardOption('who lets robots onto the pad: its controller, or the robots themselves'),
    )
    .option(
      '--speed <factor>',
      'how many times faster than real ones the robots live',
      positiveNumber,
      600,
    )
    .option(
      '--program <command>',
      'add a robot that your own program drives: the command that starts it',
    )
    .option('--http <port>', 'also show it on a web page at this port', wholeNumber(0, 65_535))
    .option('--trace <folder>', 'record what each member does, in a file of its own in this folder')
    .option('--trace-frames', 'record every radio message too, as roost replay needs it')
    .option('--json', 'print the summary as JSON')
    .action(async ({ for: forMs, ...options }) => {
      await (await import('./action.ts')).run({ ...options, forMs });
    });
}
