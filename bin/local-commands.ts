/** The commands that run a swarm on one machine: its members, and what stands in for radios and boards. */

import type { Command } from 'commander';
import { MOST } from '../sim/explore/bounds.ts';
import { duration, positiveNumber, wholeNumber } from './arguments.ts';

/** `onSwarm` gives a command the options of all that need the swarm file. */
export function addLocalCommands(program: Command, onSwarm: (command: Command) => Command): void {
  addUp(onSwarm(program.command('up')));
  addEther(onSwarm(program.command('ether')));
  addBoard(onSwarm(program.command('board')));
}

function addUp(command: Command): void {
  command
    .description('start all robots and pads that can run on this machine, and watch them')
    .argument('[ids...]', 'ids of robots and pads: start only these')
    .option(
      '--for <time>',
      'end after this time (default: at q or Ctrl-C)',
      duration('10min or 8h'),
    )
    .option(
      '--logs <folder>',
      'folder for the logs, one file for each (default: logs in the state folder)',
    )
    .option('--json', 'print only a summary at the end, as JSON')
    .addHelpText('after', UP_HELP)
    .action(async (ids, { for: forMs, ...options }) => {
      await (await import('./commands/up/action.ts')).run({ ids, set: [], ...options, forMs });
    });
}

const UP_HELP = `
If the file expects a broker on this machine and none is running, one is started. Whatever crashes is started again.

  roost up -c orchard/swarm.yaml
  roost up p1 r1 --for 10m`;

function addEther(command: Command): void {
  command
    .description('simulate the radio channel: serial ports that act like radio modules')
    .option('--radio <name>', 'which radio (default: the one that the timing of the swarm is for)')
    .option('--seed <number>', 'decides which messages are lost', wholeNumber(0, MOST), 1)
    .option(
      '--loss <percent>',
      'how many of 100 messages a receiver misses',
      wholeNumber(0, 100),
      0,
    )
    .option('--json', 'print what happens as JSON, one document per line')
    .addHelpText('after', ETHER_HELP)
    .action(async (options) => {
      await (await import('./commands/ether/action.ts')).run({ set: [], ...options });
    });
}

const ETHER_HELP = `
While it runs, type commands: unplug a member, jam the channel, lose messages, cut links. help lists them.`;

function addBoard(command: Command): void {
  command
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
    .option('--seed <number>', 'decides the noise of the sensors', wholeNumber(0, MOST), 1)
    .option('--json', 'print what happens as JSON, one document per line')
    .addHelpText('after', BOARD_HELP)
    .action(async ({ drive: driveMs, ...options }) => {
      await (await import('./commands/board/action.ts')).run({ set: [], driveMs, ...options });
    });
}

const BOARD_HELP = `
While it runs, type commands: weld a relay, break a contact, unplug a board. help lists them.

  roost board -c swarm.yaml --speed 60
  roost board --pty /tmp/uno --board pad-uno`;
