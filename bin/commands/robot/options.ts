/** Arguments, options and help of `roost robot` and `roost pad`, which share one action. */

import { Argument, type Command, Option } from 'commander';
import { LOG_LEVELS } from '../../../firmware/index.ts';
import { listenAddress } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

export function addRobotCommand(program: Command): void {
  // Identical robots are started without an id.
  const id = new Argument(
    '[id]',
    'id of the robot in the swarm file; none where the robots are all alike',
  );
  addRoleCommand(program, 'robot', 'a robot', id);
}

export function addPadCommand(program: Command): void {
  const id = new Argument('<id>', 'id of the pad in the swarm file');
  addRoleCommand(program, 'pad', "a pad's controller", id);
}

function addRoleCommand(
  program: Command,
  role: 'robot' | 'pad',
  subject: string,
  idArgument: Argument,
): void {
  addSwarmOptions(program.command(role))
    .description(`run the firmware of ${subject}`)
    .addArgument(idArgument)
    .option('--trace <file>', 'record what happens in this file')
    .option('--trace-frames', 'record every radio message too, as roost replay needs it')
    .option(
      '--metrics <port>',
      'serve figures for Prometheus at this port, or at HOST:PORT',
      listenAddress,
    )
    .addOption(new Option('--log <level>', 'how much to log').choices(LOG_LEVELS).default('info'))
    .action(async (id, { log: logLevel, ...options }) => {
      await (await import('./action.ts')).run({
        role,
        id,
        logLevel,
        set: [],
        ...options,
      });
    });
}
