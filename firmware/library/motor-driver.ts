/** Connects the functions of `Motors` to the handlers of a robot that has joined its swarm. */

import type { RobotFields } from '../../hardware/program/messages.ts';
import { parseRobotReport } from '../../hardware/program/read-report.ts';
import { joinProblems } from '../../hardware/program/reported.ts';
import type { WayPermit } from '../../src/roles/index.ts';
import { errorMessage } from '../../src/runtime/format.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import { Docking } from './docking.ts';
import { Lane, type LanePorts } from './lane.ts';
import { readReport } from './member.ts';
import { Motions } from './motions.ts';
import type { DrivenRobot, RobotTask, Turn } from './robot.ts';
import { type Sensor, Sensors } from './sensors.ts';
import type { SetbackMemory } from './setbacks.ts';
import { CALLED_WITHIN_MS, Way } from './way.ts';

export interface Motion {
  /** Once this is aborted, the function must return or throw. Roost has already called `stop`. */
  readonly signal: AbortSignal;
}

/** `held` and `ready` follow the latest `work` command while the function runs. */
export interface Work extends Motion {
  readonly held: boolean;
  readonly ready: number | null;
}

export interface WayMotion extends Motion {
  /** No robot waits ahead of this one. A function that reads this runs again when it changes. */
  readonly isNext: boolean;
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
  /** Returns when the robot is at a resting place, outside every lane. */
  makeWay?(pad: string, motion: WayMotion): unknown;
  /** Whether the robot is on the contacts. */
  isDocked?(): boolean | Promise<boolean>;
  /** Whether the robot is on a pad or in its lane, or null if it cannot know. */
  isInLane?(): boolean | null | Promise<boolean | null>;
  /** Marks simulated motors, so that nothing learned from them is kept. */
  readonly SIMULATED?: boolean;
}

interface DriverPorts extends LanePorts {
  readonly setbacks: SetbackMemory;
}

const WORK_AGAIN_MS = { afterReturn: 100, afterError: 5000 };
/** Outlasts the retry, so that a lasting error is one alarm, but ends before a notification. */
const FIRST_WORK_ALARM_MS = 7000;

export class MotorDriver {
  private readonly motors: Motors;
  private readonly robot: DrivenRobot;
  private readonly ports: DriverPorts;
  private readonly motions: Motions;
  private readonly docking: Docking;
  private readonly sensors: Sensors;
  private readonly way: Way | null;
  private isIdle = false;
  private readonly workTimer: Timer;
  private readonly workAlarmTimer: Timer;
  private hasWorkFailed = false;
  /** The current problem from each source, such as a function's last error until it succeeds. */
  private readonly problems = {
    alarm: new Map<string, string>(),
    fault: new Map<string, string>(),
  };
  private readonly warnings = new Set<string>();
  private task: (RobotTask & { do: 'work' }) | null = null;
  private state: 'running' | 'closing' | 'closed' = 'running';

  constructor(motors: Motors, robot: DrivenRobot, ports: DriverPorts) {
    this.motors = motors;
    this.robot = robot;
    this.ports = ports;
    this.motions = new Motions({
      ...ports,
      stopMotors: () => motors.stop(),
      logError: (name, error) => this.logError(name, error),
      onFault: (fault) => this.setProblem('fault', 'motions', fault),
    });
    const lane = new Lane(motors, ports);
    this.docking = new Docking({
      ...ports,
      lane,
      isAtRest: () => this.task === null && this.motions.isAtRest,
      standStill: () => this.standStill(),
      readSensors: () => this.sensors.read('now'),
      forgetMoves: () => {
        robot.forgetMoves();
        this.setError('backOff', null);
      },
      driveTo: (pad) => this.drive('driveTo', (signal) => motors.driveTo(pad, { signal })),
      backOff: () => this.drive('backOff', (signal) => motors.backOff({ signal })),
      readContacts: async (when) => motors.isDocked && (await this.sensors.read(when)),
      report: (values) => robot.report(values),
      setAlarm: (text) => this.setError('docking', text),
      setFault: (text) => this.setProblem('fault', 'docking', text),
      warn: (text) => this.warnOnce(text),
    });
    this.sensors = new Sensors(
      [
        this.gauge(),
        ...(motors.isDocked ? [this.contacts()] : []),
        ...(lane.isUsed ? [this.lane()] : []),
      ],
      ports,
    );
    this.way = typeof motors.makeWay === 'function' ? this.createWay() : null;
    this.workTimer = ports.makeTimer(() => void this.work());
    this.workAlarmTimer = ports.makeTimer(() => this.setError('work', null));
  }

  /** `isDocked` is null if the motors cannot tell. */
  start(isDocked: boolean | null): void {
    const { robot, motors, docking } = this;
    docking.start(isDocked);
    robot.report({
      roostWorking: false,
      ...(this.way && { roostWay: 'unmade' }),
      ...(motors.SIMULATED === true && { roostSimulated: true }),
    });
    void this.sensors.read('now');
    robot.onStop(({ resume, moved: _, ...permit }) => {
      docking.isStopped = true;
      this.restAside(permit, 0);
      if (resume) docking.forgetFailures();
    });
    robot.onMoved(() => docking.hearMoved());
    robot.onTask((task) => this.beginTask(task));
    robot.onTurn((turn) => this.takeTurn(turn));
  }

  /** Takes a report of the program. The docking rules decide what its `roostDockSensor` is worth. */
  report(given: RobotFields): void {
    const { values } = readReport(parseRobotReport, given);
    const { roostDockSensor, ...rest } = given;
    if (values.at) this.way?.notePosition(values.at);
    if (values.activity !== undefined) this.noteIdle(values.activity === 'idle');
    try {
      this.robot.report(roostDockSensor === undefined ? given : rest);
    } finally {
      this.docking.hear(values);
    }
  }

  backOff(): Promise<void> {
    return this.docking.leave();
  }

  /** Stops the motors. From now on, the robot moves only to leave its pad. */
  beginClosing(): void {
    if (this.state !== 'running') return;
    this.state = 'closing';
    void this.rest();
  }

  /** Stops the motors for good. Resolves when the process may exit. */
  close(): Promise<void> {
    this.state = 'closed';
    this.workTimer.set(null);
    this.workAlarmTimer.set(null);
    this.sensors.close();
    this.docking.close();
    return this.motions.flush(this.rest());
  }

  private rest(): Promise<void> {
    this.docking.halt();
    return this.standStill();
  }

  private standStill(): Promise<void> {
    this.task = null;
    this.way?.follow({});
    return this.motions.halt();
  }

  private restAside(permit: WayPermit<string>, delayMs: number): void {
    this.task = null;
    if (permit.makeWay === undefined || !this.way?.isMoving) void this.rest();
    if (this.state === 'running') this.way?.follow(permit, delayMs);
  }

  private noteIdle(isIdle: boolean): void {
    this.isIdle = isIdle;
    if (!isIdle && this.task && this.motors.work) this.way?.noteDrive();
  }

  private createWay(): Way {
    return new Way({
      ...this.ports,
      move: (pad, isNext) =>
        this.move('makeWay', async (signal) => {
          const motion = {
            signal,
            get isNext() {
              return isNext();
            },
          };
          if ((await this.motors.makeWay!(pad, motion)) === false)
            throw new Error('it returned false');
        }),
      halt: () => void this.motions.halt(),
      onState: (roostWay) => this.robot.report({ roostWay }),
      logError: (error) => this.logError('makeWay', error),
    });
  }

  private beginTask(task: RobotTask): void {
    this.docking.isStopped = false;
    if (task.do === 'wait') this.restAside(task, this.task ? CALLED_WITHIN_MS : 0);
    else if (this.state === 'running' && !this.docking.mustStay) {
      if (this.task === null) this.planWork(0);
      const hasBegunWork = this.task !== null && !this.way?.isBusy;
      this.way?.follow(this.motors.work && (hasBegunWork || !this.isIdle) ? {} : task);
      this.task = task;
    }
  }

  private async work(): Promise<void> {
    const { motors, robot } = this;
    if (this.task === null || !motors.work) return;
    if (this.way?.isBusy) return this.planWork(WORK_AGAIN_MS.afterReturn);
    if (!this.isIdle) this.way?.noteDrive();
    const task = () => this.task;
    const move = async (signal: AbortSignal): Promise<void> => {
      this.docking.noteMotion();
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
      const hasReturned = await this.motions.run('work', move);
      if (hasReturned || this.way?.isMoving) this.planWork(WORK_AGAIN_MS.afterReturn);
      this.noteWorkOutcome(null);
    } catch (error) {
      this.noteWorkOutcome(this.logError('work', error));
      this.planWork(WORK_AGAIN_MS.afterError);
    }
  }

  /** A healthy call may run for hours, so only a repeated error waits for one to end. */
  private noteWorkOutcome(error: string | null): void {
    const isFirstError = error !== null && !this.hasWorkFailed;
    this.hasWorkFailed = error !== null;
    this.workAlarmTimer.set(isFirstError ? this.ports.clock.nowMs() + FIRST_WORK_ALARM_MS : null);
    this.setError('work', error);
  }

  private async takeTurn(turn: Turn): Promise<void> {
    // The microtask keeps the program's `stop` out of the member's step.
    turn.signal.addEventListener('abort', () => queueMicrotask(() => void this.rest()));
    await this.docking.takeTurn(turn);
  }

  /** Resolves to whether the move ran to its end, so that one that was cut short never counts. */
  private async drive(name: string, move: (signal: AbortSignal) => unknown): Promise<boolean> {
    if (this.state === 'closed') return false;
    this.way?.noteDrive();
    const checked = async (signal: AbortSignal): Promise<void> => {
      const result = (await move(signal)) ?? true;
      if (result === true) return;
      const value = result === false ? 'false' : `a value of type ${typeof result}`;
      this.warnOnce(
        `${name}() returned ${value}, which counts as success; throw if the move fails`,
      );
    };
    const moved = this.move(name, checked);
    this.task = null;
    const hasEnded = await moved.catch((error: unknown) => {
      this.setError(name, this.logError(name, error));
      throw error;
    });
    if (hasEnded) this.setError(name, null);
    return hasEnded;
  }

  /** Runs a motion other than work, which may leave the motors on between its calls. */
  private move(name: string, move: (signal: AbortSignal) => unknown): Promise<boolean> {
    if (this.task !== null) void this.motions.halt();
    this.docking.noteMotion();
    return this.motions.run(name, move);
  }

  private gauge(): Sensor {
    return {
      read: async () => {
        this.report({ battery: (await this.motors.battery()) ?? null });
        this.setError('battery', null);
      },
      onFailure: (text, isLasting) => {
        this.robot.report({ battery: null });
        // The alarm is delayed, because it parks a robot whose level is unknown.
        if (isLasting) this.setError('battery', text);
      },
      logError: (error) => this.logError('battery', error),
    };
  }

  /** A failure raises no alarm, because a function for 0.5.0 may work only at startup. */
  private contacts(): Sensor {
    return {
      read: async () => this.docking.sense(Boolean(await this.motors.isDocked!())),
      onFailure: (_text, isLasting) => isLasting && this.docking.sense(null),
      logError: (error) => this.logError('isDocked', error),
    };
  }

  /** `Lane` handles the function's failures. */
  private lane(): Sensor {
    return {
      read: () => this.docking.senseLane(),
      onFailure() {},
      logError: (error) => this.logError('isInLane', error),
    };
  }

  private planWork(delayMs: number): void {
    if (this.state !== 'closed') this.workTimer.set(this.ports.clock.nowMs() + delayMs);
  }

  private setError(name: string, text: string | null): void {
    this.setProblem('alarm', name, text);
  }

  private setProblem(key: 'alarm' | 'fault', source: string, text: string | null): void {
    const problems = this.problems[key];
    if (text !== null) problems.set(source, text);
    else if (!problems.delete(source)) return;
    this.robot.report({ [key]: joinProblems([...problems.values()]) });
  }

  private warnOnce(text: string): void {
    if (!this.warnings.has(text)) this.ports.warn(text);
    this.warnings.add(text);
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
