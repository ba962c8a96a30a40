/** Arguments, options and help of `roost robot` and `roost pad`, which share one action. */

import { Argument, type Command, Option } from 'commander';
import { LOG_LEVELS } from '../../firmware/index.ts';
import { listenAddress } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

export function addRobotCommand(program: Command): void {
  // Identical robots are started without an id.
  const id = new Argument(
    '[id]',
    'ID of the robot in the swarm file (omit it for identical robots)',
  );
  addRoleCommand(program, 'robot', 'a robot', id);
}

export function addPadCommand(program: Command): void {
  const id = new Argument('<id>', 'ID of the pad in the swarm file');
  addRoleCommand(program, 'pad', 'a pad controller', id).argument(
    '[others...]',
    'IDs of further pads with board: virtual to run in this process',
  );
}

function addRoleCommand(
  program: Command,
  role: 'robot' | 'pad',
  subject: string,
  idArgument: Argument,
): Command {
  return addSwarmOptions(program.command(role))
    .description(`run the firmware for ${subject}`)
    .addArgument(idArgument)
    .option('--trace <file>', 'record a trace of events in this file')
    .option('--trace-frames', 'include radio frames in the trace (required by roost replay)')
    .option('--metrics <port>', 'serve Prometheus metrics on PORT or HOST:PORT', listenAddress)
    .addOption(new Option('--log <level>', 'log level').choices(LOG_LEVELS).default('info'))
    .setOptionValue('role', role)
    .action(lazily(() => import('./action.ts'), { others: 'pads', log: 'logLevel' }));
}
