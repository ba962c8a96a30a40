/** Connects the functions of `Motors` to the handlers of a robot that has joined its swarm. */

import { joinProblems } from '../../hardware/program/reported.ts';
import { errorMessage } from '../../src/runtime/format.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import { Motions } from './motions.ts';
import type { RobotTask, SwarmRobot, Turn } from './robot.ts';
import type { WatchPorts } from './silence-watch.ts';

export interface Motion {
  /** Once this is aborted, the function must return or throw. Roost has already called `stop`. */
  readonly signal: AbortSignal;
}

/** `held` and `ready` follow the latest `work` command while the function runs. */
export interface Work extends Motion {
  readonly held: boolean;
  readonly ready: number | null;
}

/** A robot's hardware. Each function may be asynchronous, and none may block the event loop. */
export interface Motors {
  /** Returns when the robot is docked. */
  driveTo(pad: string, motion: Motion): unknown;
  /** Returns when the robot is clear of the pad, from wherever it was. */
  backOff(motion: Motion): unknown;
  stop(): unknown;
  /** The level in percent, or null if it is unknown. */
  battery(): number | null | Promise<number | null>;
  /** Runs between charges, and is called again if it returns. */
  work?(work: Work): unknown;
  /** Whether the robot is on the contacts when the program starts. */
  isDocked?(): boolean | Promise<boolean>;
  /** Marks simulated motors, so that nothing learned from them is kept. */
  readonly SIMULATED?: boolean;
}

interface DriverPorts extends WatchPorts {
  warn(text: string): void;
}

const BATTERY_MS = { interval: 200, timeout: 5000, glitch: 2000 };
const WORK_AGAIN_MS = { afterReturn: 100, afterError: 5000 };

export class MotorDriver {
  private readonly motors: Motors;
  private readonly robot: SwarmRobot;
  private readonly ports: DriverPorts;
  private readonly motions: Motions;
  private readonly timers: Record<'work' | 'battery' | 'batteryTimeout', Timer>;
  /** The last error of each function, until it succeeds. */
  private readonly errors = new Map<string, string>();
  private task: (RobotTask & { do: 'work' }) | null = null;
  private isStillDocked = false;
  private batteryFailure: { readonly text: string; readonly alarmAtMs: number } | null = null;
  private state: 'running' | 'closing' | 'closed' = 'running';

  constructor(motors: Motors, robot: SwarmRobot, ports: DriverPorts) {
    this.motors = motors;
    this.robot = robot;
    this.ports = ports;
    this.motions = new Motions({
      ...ports,
      stopMotors: () => motors.stop(),
      logError: (name, error) => this.logError(name, error),
      onFault: (fault) => robot.report({ fault }),
    });
    this.timers = {
      work: ports.makeTimer(() => void this.work()),
      battery: ports.makeTimer(() => void this.readBattery()),
      batteryTimeout: ports.makeTimer(() => this.loseBattery('it does not return', 0)),
    };
  }

  start(isDocked: boolean): void {
    const { robot, motors } = this;
    this.isStillDocked = isDocked;
    robot.report({
      roostWorking: false,
      ...(motors.SIMULATED === true && { roostSimulated: true }),
      ...(isDocked && { place: 'docked' }),
    });
    void this.readBattery();
    robot.onStop(() => void this.rest());
    robot.onTask((task) => this.beginTask(task));
    robot.onTurn((turn) => this.takeTurn(turn));
  }

  async backOff(): Promise<void> {
    await this.drive('backOff', (signal) => this.motors.backOff({ signal }));
    this.isStillDocked = false;
  }

  /** Stops the motors. From now on, the robot moves only to leave its pad. */
  beginClosing(): void {
    if (this.state !== 'running') return;
    this.state = 'closing';
    void this.rest();
  }

  /** Stops the motors for good. */
  close(): Promise<void> {
    this.state = 'closed';
    for (const timer of Object.values(this.timers)) timer.set(null);
    return this.rest();
  }

  private rest(): Promise<void> {
    this.task = null;
    return this.motions.halt();
  }

  private beginTask(task: RobotTask): void {
    if (task.do === 'wait') void this.rest();
    else if (this.state === 'running' && !this.isStillDocked) {
      if (this.task === null) this.setTimer('work', 0);
      this.task = task;
    }
  }

  private async work(): Promise<void> {
    const { motors, robot } = this;
    if (this.task === null || !motors.work) return;
    const task = () => this.task;
    const move = async (signal: AbortSignal): Promise<void> => {
      robot.report({ roostWorking: true });
      try {
        await motors.work!({
          signal,
          get held() {
            return task()?.held ?? false;
          },
          get ready() {
            return task()?.ready ?? null;
          },
        });
      } finally {
        robot.report({ roostWorking: false });
      }
    };
    try {
      if (await this.motions.run('work', move)) this.setTimer('work', WORK_AGAIN_MS.afterReturn);
      this.setError('work', null);
    } catch (error) {
      this.setError('work', this.logError('work', error));
      this.setTimer('work', WORK_AGAIN_MS.afterError);
    }
  }

  private async takeTurn(turn: Turn): Promise<void> {
    // The microtask keeps the program's `stop` out of the member's step.
    turn.signal.addEventListener('abort', () => queueMicrotask(() => void this.rest()));
    await this.drive('driveTo', (signal) => this.motors.driveTo(turn.pad, { signal }));
    turn.docked();
    await turn.over;
    await this.backOff();
  }

  /** Rejects unless the robot has arrived, so that a drive that was cut short never counts. */
  private async drive(name: string, move: (signal: AbortSignal) => unknown): Promise<void> {
    this.task = null;
    if (this.state === 'closed') throw new Error('the program is exiting');
    const hasArrived = await this.motions.run(name, move).catch((error: unknown) => {
      this.setError(name, this.logError(name, error));
      throw error;
    });
    if (!hasArrived) throw new Error(`${name}() was interrupted`);
    this.setError(name, null);
  }

  private async readBattery(): Promise<void> {
    this.setTimer('batteryTimeout', BATTERY_MS.timeout);
    try {
      const battery = (await this.motors.battery()) ?? null;
      this.robot.report({ battery });
      this.batteryFailure = null;
      this.setError('battery', null);
    } catch (error) {
      this.loseBattery(error);
    }
    this.timers.batteryTimeout.set(null);
    this.setTimer('battery', BATTERY_MS.interval);
  }

  /** The alarm is delayed, because it parks a robot whose level is unknown. */
  private loseBattery(error: unknown, delayMs = BATTERY_MS.glitch): void {
    const nowMs = this.ports.clock.nowMs();
    this.batteryFailure ??= { text: this.logError('battery', error), alarmAtMs: nowMs + delayMs };
    this.robot.report({ battery: null });
    if (nowMs >= this.batteryFailure.alarmAtMs) this.setError('battery', this.batteryFailure.text);
  }

  private setTimer(name: keyof MotorDriver['timers'], delayMs: number): void {
    if (this.state !== 'closed') this.timers[name].set(this.ports.clock.nowMs() + delayMs);
  }

  private setError(name: string, text: string | null): void {
    if (text !== null) this.errors.set(name, text);
    else if (!this.errors.delete(name)) return;
    this.robot.report({ alarm: joinProblems([...this.errors.values()]) });
  }

  private logError(name: string, error: unknown): string {
    const line = sourceLine(error);
    const text = `${name}() failed${line ? ` at ${line}` : ''}: ${errorMessage(error)}`;
    this.ports.warn(text);
    return text;
  }
}

/** The innermost frame outside Node.js and installed packages, such as `motors.ts:12`. */
function sourceLine(error: unknown): string | undefined {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  return lines
    .filter((line) => !/node:|node_modules/.test(line))
    .map((line) => /^\s+at .*\/([^/]+:\d+):\d+\)?$/.exec(line)?.[1])
    .find((location) => location !== undefined);
}
