/** The ROS 2 body against a robot double. This world replaces the double's fast battery with a real-life one. */

import { defaultRos2LeaveMs, type Pose, type Ros2Board } from '../../../../hardware/ros2/board.ts';
import { openRos2Body } from '../../../../hardware/ros2/ros2-body.ts';
import type { OpenSocket } from '../../../../hardware/ros2/rosbridge.ts';
import type { PadIndex } from '../../../../src/protocol/index.ts';
import type { Body, Timer } from '../../../../src/runtime/ports.ts';
import { Nav2Robot } from '../../../hardware/ros2/nav2-robot.ts';
import { BOARD } from '../../../hardware/ros2/stage.ts';
import { TurtleBot4 } from '../../../hardware/ros2/turtlebot4.ts';
import { SECOND_MS } from '../../../support/clock.ts';
import {
  type Defects,
  gaugeReading,
  type Job,
  NO_DEFECTS,
  OFF_PAD_MEMORY,
  type OpenWorld,
  type Truth,
  type World,
  type WorldOptions,
} from '../world.ts';
import { Battery } from './battery.ts';

/** Values of sensor_msgs/msg/BatteryState. */
const STATUS = { charging: 1, discharging: 2, notCharging: 3 };
const HEALTH = { good: 1, overheat: 2 };
/** DockRobot's FAILED_TO_CONTROL. */
const MISSED = 905;

const poseOf = (pad: PadIndex): Pose => ({ x: 0, y: 5 + 2 * pad, yaw: 0 });
const AT_WORK = { x: -2.5, y: 5 };

type Model = 'jazzy' | 'humble' | 'turtlebot4';

export function ros2World(model: Model): OpenWorld {
  return async (options) => {
    const world = new Ros2World(model, options);
    await world.open();
    return world;
  };
}

class Ros2World implements World {
  body!: Body;
  private readonly options: WorldOptions;
  private readonly robot: Nav2Robot;
  private readonly battery: Battery;
  private defects = NO_DEFECTS;
  private target: PadIndex = 0;
  private readonly jobTimer: Timer;
  private job: Job | null = null;

  readonly program = {
    report: (job: Job): void => {
      this.job = job;
      this.jobTimer.set(this.options.time.nowMs());
    },
    ready: (): number | undefined =>
      JSON.parse(this.robot.heard.get('/roost')?.at(-1) ?? '{}').ready,
  };

  constructor(model: Model, options: WorldOptions) {
    const { time, percent, pads } = options;
    this.options = options;
    this.battery = new Battery(time, percent);
    // The double acts only in its timers and on messages, and must see the current state then.
    const makeTimer = (fire: () => void): Timer =>
      time.makeAsyncTimer(() => {
        this.update();
        fire();
      });
    const settings = { clock: time, makeTimer, batteryPercent: percent, docks: pads };
    if (model === 'turtlebot4') {
      const robot = new TurtleBot4(settings);
      robot.dockPoses = pads.map((_, pad) => poseOf(pad));
      robot.position = AT_WORK;
      // The scenarios' glitches must not fall between two messages.
      robot.batteryEveryMs = 500;
      this.robot = robot;
    } else
      this.robot = new Nav2Robot({
        ...settings,
        distro: model,
        rosbridge: model === 'humble' ? '2.0.8' : '2.7.1',
      });
    this.jobTimer = makeTimer(() => {
      this.robot.publishJob({ activity: this.job?.activity ?? '', need: this.job?.need ?? 0 });
      this.jobTimer.set(time.nowMs() + SECOND_MS);
    });
    this.setPower(false);
    this.update();
  }

  async open(): Promise<void> {
    const { time, pads, situations, onReport } = this.options;
    const dockPoses = Object.fromEntries(pads.map((id, pad) => [id, poseOf(pad)]));
    const board: Ros2Board = {
      ...{
        ...BOARD,
        detectDocking: !situations.includes('cable'),
        leaveMs: defaultRos2LeaveMs(false),
      },
      ...((situations.includes('names its pad') || this.robot instanceof TurtleBot4) && {
        dockPoses,
      }),
    };
    const ports = { clock: time, makeTimer: time.makeAsyncTimer, onReport, pads };
    const body = await time.resolve(
      openRos2Body(board, { ...ports, memory: OFF_PAD_MEMORY, openSocket: this.openSocket }),
    );
    this.body = {
      undockMs: body.undockMs,
      report: () => body.report(),
      command: (command) => {
        if (command.do === 'approach') this.target = command.pad;
        this.update();
        body.command(command);
      },
      close: () => body.close(),
    };
  }

  truth(): Truth {
    const { where, motors } = this.robot;
    const pad = where === 'docked' ? this.target : null;
    // Without rosbridge no command reaches the work program.
    const isWorking = this.defects.hasFault ? null : where === 'away' && this.isCommandedToWork;
    return { pad, isDriving: motors !== 'off', isWorking, percent: this.battery.percent };
  }

  setPower(on: boolean): void {
    // A TurtleBot 4 needs its factory dock to have power at all times.
    this.robot.hasPower = on || this.robot instanceof TurtleBot4;
  }

  setDefects(defects: Defects): void {
    if (defects.hasFault && !this.defects.hasFault) this.robot.cut();
    if (!defects.misses) this.robot.failure = null;
    this.defects = defects;
    this.update();
  }

  carry(pad: PadIndex | null): void {
    this.target = pad ?? this.target;
    this.robot.where = 'away';
    this.robot.yaw = 0;
    // The localization may not notice that the robot was carried.
    if (pad !== null && !this.options.situations.includes('names its pad'))
      this.robot.position = poseOf(pad);
    else this.robot.moveTo(pad === null ? AT_WORK : poseOf(pad));
    if (pad !== null) this.robot.where = 'docked';
  }

  driveTo(pad: PadIndex): void {
    this.target = pad;
    if (this.robot instanceof TurtleBot4) {
      this.robot.moveTo({ ...poseOf(pad), x: -0.6 });
      this.robot.sendGoal('dock', {});
    } else this.robot.sendGoal('dock_robot', { dock_id: this.options.pads[pad]! });
  }

  close(): Promise<void> {
    return this.body.close();
  }

  /** The user's work program follows the topic `roost`, and works until it hears otherwise. */
  private get isCommandedToWork(): boolean {
    const last = this.robot.heard.get('/roost')?.at(-1);
    return last === undefined || JSON.parse(last).do === 'work';
  }

  private readonly openSocket: OpenSocket = (url, listener) => {
    if (this.defects.hasFault) {
      queueMicrotask(() => listener.onClosed('no rosbridge: connection refused'));
      return { send() {}, close() {} };
    }
    return this.robot.openSocket(url, {
      ...listener,
      onText: (text) => listener.onText(this.defects.sendsGarbage ? text.slice(1) : text),
    });
  };

  private update(): void {
    const { robot, defects, battery } = this;
    const isDocked = robot.where === 'docked';
    const isPaused = isDocked && defects.pause !== null;
    const isCharging = defects.isOnCable || (isDocked && robot.hasPower && !isPaused);
    battery.use(isCharging, robot.motors !== 'off' || (!isDocked && this.isCommandedToWork));
    robot.isStuck = isDocked ? defects.refusesLeave : robot.where === 'away' && defects.isBlocked;
    if (defects.misses) robot.failure = MISSED;
    const level = gaugeReading(battery.percent, isCharging, defects);
    const idle = isPaused ? STATUS.notCharging : STATUS.discharging;
    const status = isCharging && !defects.isChargingSignalOff ? STATUS.charging : idle;
    let fields: object = {
      power_supply_status: defects.hasBadField ? 'perhaps' : status,
      power_supply_health: isPaused ? HEALTH.overheat : HEALTH.good,
    };
    if (robot instanceof TurtleBot4) {
      robot.isBlocked = robot.where === 'away' && defects.isBlocked;
      robot.dockSignal = defects.dockSignal === 'position' ? null : defects.dockSignal;
      fields = {
        current: defects.hasBadField ? 'perhaps' : status === STATUS.charging ? 0.9 : -0.7,
      };
    }
    robot.batteryFields = defects.isGaugeSilent
      ? null
      : { percentage: level === null ? null : level / 100, ...fields };
  }
}
