/** `runRobot` and `joinSwarm` in a `board.program`. This entry point loads none of a member's code. */

import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { monotonicClock } from '../platform/clock.ts';
import { clockTimer } from '../platform/timer.ts';
import type { JoinRobotOptions } from './join-swarm.ts';
import type { JoinEnd } from './member.ts';
import type { Motors } from './motors.ts';
import { ProgramSession } from './program-session.ts';
import { type DrivenRobot, Robot, type SwarmRobot } from './robot.ts';
import { type RunningRobot, runMotors, type Surroundings } from './run-robot.ts';
import { writeToRoost } from './started-by.ts';

/** How long the program may clean up after `ended`. The bench allows 1.8 s for the whole exit. */
const CLEAN_UP_MS = 300;

export async function runRobot(motors: Motors, surroundings: Surroundings): Promise<RunningRobot> {
  const robot = await runMotors(motors, surroundings, async () => ({
    folder: process.env.ROOST_DATA || null,
    warn,
    join: async (getClear) => connect(new Robot(getClear, warn)),
  }));
  return exitAfterEnd(robot);
}

export async function joinSwarm({ getClear }: JoinRobotOptions): Promise<SwarmRobot> {
  const robot = new Robot(getClear, warn);
  const joined = connect(robot);
  const clock = monotonicClock();
  const watch = robot.watchBattery({ clock, makeTimer: (fire) => clockTimer(clock, fire) });
  void joined.ended.then(() => watch.close());
  return exitAfterEnd(joined);
}

/** An open port would keep the program running. */
function exitAfterEnd<Joined extends Pick<SwarmRobot, 'ended'>>(robot: Joined): Joined {
  void robot.ended.then(() => setTimeout(() => process.exit(), CLEAN_UP_MS).unref());
  return robot;
}

function warn(text: string): void {
  process.stderr.write(`${text}\n`);
}

function connect(robot: Robot): DrivenRobot {
  const session = new ProgramSession(robot, { clock: monotonicClock(), write: writeToRoost });
  const input = new Socket({ fd: 0, writable: false });
  const ended = new Promise<JoinEnd>((resolve) => {
    input.once('close', () => {
      session.obey({ do: 'stop' });
      resolve('closed');
    });
  });
  // Roost has exited, which the end of the input shows too.
  for (const stream of [input, process.stdout, process.stderr]) stream.on('error', () => {});
  // By then, the program has reported its contacts, and registered its handlers.
  setImmediate(() => {
    session.open();
    createInterface({ input })
      .on('line', (line) => session.obey(JSON.parse(line)))
      .on('error', () => {});
  });
  const close = async (): Promise<void> => {
    input.destroy();
    await ended;
  };
  return robot.joined({ ended, close });
}
