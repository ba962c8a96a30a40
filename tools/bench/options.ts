/** Arguments, options and help of `roost bench`. */

import { type Command, Option } from 'commander';
import { commaSeparated } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
Only one process can use a board at a time. On a flashed board, the bench stops the service
and restarts it afterwards. Elsewhere, stop the robot or pad controller first.
All outputs are switched off when the command exits.

For a robot with its own program, you type commands such as approach, leave and stop, and see
the program's replies. With --check, the robot drives to the pad and back automatically, so
clear its path first.

In a running swarm, the robot waits for its turn at the pad. If no pad answers, the bench asks
at a terminal, and otherwise drives only with --without-turn.

For --record, drive the robot to the pose first. A TurtleBot 4 undocks and docks again.

Examples:
  roost bench r2
  roost bench r2 --check --ssh
  roost bench r2 --record p1
  roost bench r2 --record waitingPose
  roost bench r2 calibrate 7.62
  roost bench p1 deadman --yes`;

export function addBenchCommand(program: Command): void {
  addSwarmOptions(program.command('bench'))
    .description('test and calibrate the hardware of one robot or pad')
    .argument('<id>', 'ID of the robot or pad')
    .argument(
      '[command...]',
      'run this command and exit (default: open an interactive panel, or read commands from a pipe)',
    )
    .option('--yes', 'do not ask before docking, closing the relay or changing the board file')
    .option(
      '--without-turn <id>',
      'state that the pad is free, so this robot may drive there if it cannot get a turn',
      commaSeparated,
    )
    .option(
      '--wheels-raised <id>',
      "state that this robot's wheels are off the ground",
      commaSeparated,
    )
    .option('--docked <id>', 'with --record: state that this robot is on the dock', commaSeparated)
    .option('--json', 'print the readings as JSON every second, or once with the read command')
    .option('--check', "run automated checks on a ROS 2 robot or a robot's own program")
    .option(
      '--record [pad]',
      "write the pose of a ROS 2 robot's dock, or its waitingPose, into the swarm file",
    )
    .option('--save', 'with --check, raise leaveMs in the swarm file if necessary, without asking')
    .option(
      '--ssh [user@host]',
      "run the test on the flashed board (default: the swarm file's ssh address)",
    )
    .addOption(new Option('--relay <operator>').choices(['terminal', 'script']).hideHelp())
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts'), { command: 'args' }));
}
