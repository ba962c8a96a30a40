/** `runRobot`: makes this process a robot, and stops its motors however the process ends. */

import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder } from '../body/data-folder.ts';
import { monotonicClock } from '../platform/clock.ts';
import { createLog } from '../platform/log.ts';
import { clockTimer } from '../platform/timer.ts';
import { joinAsRobot } from './join-swarm.ts';
import { type JoinOptions, loadIdentity } from './member.ts';
import { MotorDriver, type Motors } from './motor-driver.ts';
import type { SwarmRobot } from './robot.ts';
import { openSetbackMemory } from './setbacks.ts';

export type RunningRobot = Pick<SwarmRobot, 'report' | 'ended' | 'close'>;

const REQUIRED = ['driveTo', 'backOff', 'stop', 'battery'] as const;
const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const;
/** A hung function must not keep the process from exiting. */
const LAST_STOP_MS = 1000;

export async function runRobot(motors: Motors, options: JoinOptions = {}): Promise<RunningRobot> {
  const missing = REQUIRED.filter((name) => typeof motors?.[name] !== 'function');
  if (missing.length > 0)
    throw new TypeError(
      `runRobot: the motors lack ${missing.join(', ')}; provide the functions ${REQUIRED.join(', ')}`,
    );
  // A program that was killed may have left the motors on.
  await motors.stop();
  const isDocked = motors.isDocked ? Boolean(await motors.isDocked()) : null;
  const { config, id } = await loadIdentity(options);
  const log = createLog({ member: id, level: options.logLevel ?? 'info' });
  const warn = (text: string) => log.warn(text);
  const setbacks = await openSetbackMemory(dataFolder(config, id), warn);
  const started = Promise.withResolvers<MotorDriver>();
  // The `await` also lets the handler of an earlier `stop` run first.
  const getClear = async () => (await started.promise).backOff();
  const robot = await joinAsRobot({ config, id }, { ...options, getClear });
  const clock = monotonicClock();
  const driver = new MotorDriver(motors, robot, {
    clock,
    makeTimer: (fire) => clockTimer(clock, fire),
    setbacks,
    warn,
  });
  driver.start(isDocked);
  started.resolve(driver);

  const stop = () => Promise.race([driver.close(), sleep(LAST_STOP_MS, null, { ref: false })]);
  const close = async (): Promise<void> => {
    driver.beginClosing();
    await robot.close();
    await ended;
  };
  const unwatch = watchProcess(close, stop);
  const ended = robot.ended.finally(stop).finally(unwatch);
  return { report: (values) => driver.report(values), ended, close };
}

/** `close` leaves the pad, and `stop` only stops the motors. Returns a function that undoes this. */
function watchProcess(close: () => Promise<void>, stop: () => Promise<unknown>): () => void {
  let interrupts = 0;
  const onSignal = (signal: NodeJS.Signals): void => {
    if (signal === 'SIGINT' && ++interrupts > 1) void stop().then(() => process.exit(130));
    else void close();
  };
  const onCrash = async (error: unknown): Promise<void> => {
    await stop();
    // The motors are off for good, so no other handler may keep the process alive.
    process.removeAllListeners('uncaughtException');
    process.nextTick(() => {
      throw error;
    });
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  process.prependListener('uncaughtException', onCrash).on('exit', stop);
  return () => {
    for (const signal of SIGNALS) process.off(signal, onSignal);
    process.off('uncaughtException', onCrash).off('exit', stop);
  };
}
