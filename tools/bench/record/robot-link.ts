/** A ROS 2 robot for a sequential script. A member's body would act on the poses that are still wrong. */

import { BatteryReader } from '../../../hardware/ros2/battery-reader.ts';
import { fullName, type Pose, type Ros2Board } from '../../../hardware/ros2/board.ts';
import { CREATE3, DOCK_STATUS, NAV2 } from '../../../hardware/ros2/docking-interfaces.ts';
import { goalOf, NAVIGATE_ACTION, outcomeOf } from '../../../hardware/ros2/nav2.ts';
import {
  type GoalEnd,
  type OpenSocket,
  Rosbridge,
  type Subscription,
} from '../../../hardware/ros2/rosbridge.ts';
import { Servers } from '../../../hardware/ros2/servers.ts';
import type { Clock, Timer } from '../../../src/runtime/ports.ts';
import { PoseTracker } from './pose-tracker.ts';

/** The message is for the robot's owner. */
export class RecordingError extends Error {}

interface LinkPorts {
  readonly clock: Clock;
  readonly openSocket: OpenSocket;
  makeTimer(fire: () => void): Timer;
  sleep(ms: number): Promise<unknown>;
}

interface DockStatus {
  readonly isDocked: boolean;
  readonly seesDock: boolean;
}

const POLL_MS = 100;
const CONNECT_MS = 15_000;
/** A base publishes its dock status every second. */
const STATUS_MS = 3000;
/** The lidar starts, and Nav2 becomes active with its first scan. */
const ACTIVATION_MS = 9000;
const STOP_MS = 1000;
/** Older releases of rosbridge never answer a goal that fails. */
const GOAL_TIMEOUT_MS = { turn: 15_000, undock: 45_000, 'to-staging-pose': 60_000, dock: 120_000 };

export class RobotLink {
  readonly tracker = new PoseTracker();
  /** Null without a Create 3 base, and from the end of a goal until the next message. */
  status: DockStatus | null = null;
  isCharging: boolean | null = null;
  /** Why the connection has ended. */
  lost: string | null = null;
  readonly board: Ros2Board;
  private readonly ports: LinkPorts;
  private readonly bridge: Rosbridge;
  private readonly servers: Servers;
  private end: GoalEnd | null = null;

  constructor(board: Ros2Board, ports: LinkPorts) {
    this.board = board;
    this.ports = ports;
    const { tracker } = this;
    const battery = new BatteryReader();
    const topic = (name: string, type: string, hear: Subscription['hear']) =>
      [this.named(name), { type, hear, isUnthrottled: true }] as const;
    this.bridge = new Rosbridge({
      ...ports,
      url: board.url,
      topics: new Map([
        topic('amcl_pose', 'geometry_msgs/msg/PoseWithCovarianceStamped', (message) =>
          tracker.hearFix(message, this.nowMs),
        ),
        topic('odom', 'nav_msgs/msg/Odometry', (message) =>
          tracker.hearOdometry(message, this.nowMs),
        ),
        topic(DOCK_STATUS.topic, DOCK_STATUS.type, (message) => this.hearStatus(message)),
        topic(board.battery, 'sensor_msgs/msg/BatteryState', (message) => {
          this.isCharging = battery.read(message).charging;
        }),
      ]),
      publishedTopics: new Map(),
      nested: { outer: this.named(NAV2.dock.action), inner: this.named(NAVIGATE_ACTION) },
      onUp() {},
      onReady() {},
      onFeedback() {},
      onDown: (reason) => {
        this.lost ??= reason;
      },
      onEnd: (end) => {
        this.end = end;
      },
    });
    this.servers = new Servers({ ...board, dockPoses: {} }, this.bridge, ports.clock, () => {});
  }

  get nowMs(): number {
    return this.ports.clock.nowMs();
  }

  named(name: string): string {
    return fullName(this.board, name);
  }

  /** Afterward, `status` shows whether the robot has a Create 3 base. */
  async connect(): Promise<void> {
    await this.ready();
    await this.until(STATUS_MS, () => this.status !== null);
    for (const topic of [DOCK_STATUS.topic, 'odom', 'amcl_pose'].map((name) => this.named(name)))
      if (!this.bridge.hasHeard(topic)) this.bridge.resubscribe(topic);
    await this.until(STATUS_MS, () => this.status !== null);
  }

  /** Returns whether the condition held in time. Throws once the connection has ended. */
  async until(withinMs: number, holds: () => boolean): Promise<boolean> {
    const endMs = this.nowMs + withinMs;
    for (;;) {
      if (this.lost !== null) throw new RecordingError(this.lost);
      if (holds()) return true;
      if (this.nowMs >= endMs) return false;
      await this.ports.sleep(POLL_MS);
    }
  }

  /** Whether a new dock status meets the condition. */
  reports(holds: (status: DockStatus) => boolean): Promise<boolean> {
    this.status = null;
    return this.until(STATUS_MS, () => this.status !== null && holds(this.status));
  }

  /** Throws unless Nav2 is active, which it is only with a pose on the map. */
  async requireNavigation(): Promise<void> {
    const { servers } = this;
    const hasVerdict = (): boolean => {
      servers.advance({ isInformed: true, contact: this.status?.isDocked ?? null });
      return !servers.isChecking;
    };
    servers.checkNavigation();
    await this.until(Number.POSITIVE_INFINITY, hasVerdict);
    if (await this.until(ACTIVATION_MS, () => hasVerdict() && servers.canNavigate)) return;
    throw new RecordingError(
      servers.outage?.reason ?? 'Nav2 is not active: start it, and set the initial pose',
    );
  }

  /** A base rejects a goal while it is docking or undocking for another client. */
  async cancelOtherGoals(): Promise<void> {
    for (const action of [CREATE3.dock.action, CREATE3.undock.action, NAVIGATE_ACTION])
      this.bridge.cancelAll(this.named(action));
    await this.ready();
  }

  /** Asks AMCL for a pose although the robot stands still. Returns whether one has arrived. */
  async refreshFix(): Promise<boolean> {
    const askedAtMs = this.nowMs;
    await this.ports.sleep(POLL_MS);
    this.bridge.call(this.named('request_nomotion_update'), {}, () => {});
    return await this.until(STATUS_MS, () => this.tracker.lastFix(askedAtMs) !== null);
  }

  /** Returns whether the goal succeeded. A staging pose is that of `dock`. */
  async drive(drive: keyof typeof GOAL_TIMEOUT_MS, dock?: Pose): Promise<boolean> {
    const goal = goalOf(drive, CREATE3, { ...this.board, dockPoses: dock ? { dock } : {} }, 'dock');
    if ('message' in goal) return false;
    const send = async (): Promise<GoalEnd | null> => {
      await this.ready();
      // create3_republisher may crash if the base rejects a goal.
      const { isDocked, seesDock } = this.status ?? {};
      if (drive === 'undock' ? !isDocked : drive === 'dock' && (isDocked || !seesDock)) return null;
      this.end = null;
      this.bridge.send({ ...goal, action: this.named(goal.action) });
      await this.until(GOAL_TIMEOUT_MS[drive], () => this.end !== null);
      await this.stop();
      return this.end;
    };
    let end = await send();
    // Behind a discovery server, rosbridge may find a server only after the first goal's timeout.
    if (end !== null && 'failure' in end && end.lacks === 'server') end = await send();
    this.status = null;
    return end !== null && outcomeOf(drive, CREATE3, end) === 'done';
  }

  /** Stops the robot, and ends a script that is still running. */
  async close(): Promise<void> {
    this.lost ??= 'the recording was interrupted';
    await this.stop();
    this.bridge.close();
  }

  private async stop(): Promise<void> {
    const { bridge } = this;
    const endMs = this.nowMs + STOP_MS;
    bridge.cancel();
    while (bridge.isBusy && this.nowMs < endMs) await this.ports.sleep(POLL_MS);
    if (bridge.isBusy) bridge.abandon();
  }

  private async ready(): Promise<void> {
    if (await this.until(CONNECT_MS, () => this.bridge.isReady)) return;
    this.lost = 'rosbridge is not responding: restart it';
    throw new RecordingError(this.lost);
  }

  private hearStatus(message: unknown): void {
    const { is_docked: isDocked, dock_visible: seesDock } = Object(message);
    if (typeof isDocked !== 'boolean') return;
    this.status = { isDocked, seesDock: seesDock === true };
    this.servers.noteDockStatus();
  }
}
