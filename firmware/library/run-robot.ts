/** `runRobot`: makes this process a robot, and stops its motors however the process ends. */

import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder } from '../body/data-folder.ts';
import { monotonicClock } from '../platform/clock.ts';
import { createLog } from '../platform/log.ts';
import { clockTimer } from '../platform/timer.ts';
import { joinAsRobot } from './join-swarm.ts';
import { type JoinOptions, loadIdentity } from './member.ts';
import { FLUSH_MS } from './motions.ts';
import { MotorDriver, type Motors } from './motor-driver.ts';
import type { SwarmRobot } from './robot.ts';
import { openSavedText } from './saved-text.ts';
import { openSetbackMemory } from './setbacks.ts';

export type RunningRobot = Pick<SwarmRobot, 'report' | 'ended' | 'close'>;

const REQUIRED = ['driveTo', 'backOff', 'stop', 'battery'] as const;
const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const;

export async function runRobot(motors: Motors, options: JoinOptions = {}): Promise<RunningRobot> {
  const missing = REQUIRED.filter((name) => typeof motors?.[name] !== 'function');
  if (missing.length > 0)
    throw new TypeError(
      `runRobot: the motors lack ${missing.join(', ')}; provide the functions ${REQUIRED.join(', ')}`,
    );
  try {
    // A program that was killed may have left the motors on.
    await motors.stop();
    return await start(motors, options);
  } catch (error) {
    // The error usually ends the process, and the port must first send that `stop`.
    await sleep(FLUSH_MS);
    throw error;
  }
}

async function start(motors: Motors, options: JoinOptions): Promise<RunningRobot> {
  const isDocked = motors.isDocked ? Boolean(await motors.isDocked()) : null;
  const { config, id } = await loadIdentity(options);
  const log = createLog({ member: id, level: options.logLevel ?? 'info' });
  const warn = (text: string) => log.warn(text);
  const folder = dataFolder(config, id);
  const setbacks = await openSetbackMemory(folder, warn);
  const laneFile = motors.SIMULATED === true ? 'roost-simulated-lane' : 'roost-lane';
  const laneVerdict = await openSavedText(folder, laneFile, warn);
  const started = Promise.withResolvers<MotorDriver>();
  // The `await` also lets the handler of an earlier `stop` run first.
  const getClear = async () => (await started.promise).backOff();
  const robot = await joinAsRobot({ config, id }, { ...options, getClear });
  const clock = monotonicClock();
  const driver = new MotorDriver(motors, robot, {
    clock,
    makeTimer: (fire) => clockTimer(clock, fire),
    setbacks,
    laneVerdict,
    warn,
  });
  driver.start(isDocked);
  started.resolve(driver);
  return { report: (values) => driver.report(values), ...watchProcess(driver, robot) };
}

/** Stops the motors before each way in which the process may end. */
function watchProcess(driver: MotorDriver, robot: SwarmRobot): Omit<RunningRobot, 'report'> {
  let interrupts = 0;
  let stopped: Promise<void> | undefined;
  let isExiting = false;
  const stop = () => (stopped ??= driver.close());
  const exit = (end: () => void): void => {
    isExiting = true;
    void stop().then(end);
  };
  const close = async (): Promise<void> => {
    driver.beginClosing();
    await robot.close();
    await ended;
  };
  const onSignal = (signal: NodeJS.Signals): void => {
    if (signal === 'SIGINT' && ++interrupts > 1) exit(() => process.exit(130));
    else void close();
  };
  const onCrash = (error: unknown): void => exit(() => rethrow(error));
  const onExit = (): void => void driver.close();
  for (const signal of SIGNALS) process.on(signal, onSignal);
  process.prependListener('uncaughtException', onCrash).on('exit', onExit);
  const ended = robot.ended.finally(async () => {
    // Programs exit with 0 after `ended`, which would hide the cause of an exit that is under way.
    await (isExiting ? new Promise(() => {}) : stop());
    for (const signal of SIGNALS) process.off(signal, onSignal);
    process.off('uncaughtException', onCrash).off('exit', onExit);
  });
  return { ended, close };
}

function rethrow(error: unknown): void {
  // The motors are off for good, so no other handler may keep the process alive.
  process.removeAllListeners('uncaughtException');
  process.nextTick(() => {
    throw error;
  });
}
