/**
 * The body of a robot that Nav2 drives: connects motion.ts to rosbridge and to the disk.
 *
 * A program that drives the robot at work reads Roost's commands on the topic `roost`. It has to
 * release the robot from `approach`, `leave` or `stop` until the next `work` or `wait`.
 */

import type { BodyCommand, BodyReport } from '../../src/roles/index.ts';
import { problemFields, withCode } from '../../src/roles/index.ts';
import type { Body, Clock, Timer } from '../../src/runtime/ports.ts';
import type { RobotOrder, Spot } from '../program/messages.ts';
import type { PadMemory } from '../program/own-robot.ts';
import { ReportQueue } from '../report-queue.ts';
import { BatteryReader, type BatteryReading, ChargeDetector, UNREAD } from './battery-reader.ts';
import type { Ros2Board } from './board.ts';
import { JOB_TOPICS, JobState } from './job-state.ts';
import { Nav2Motion, type Request, type Zone } from './motion.ts';
import {
  actionsOf,
  DOCK_ACTION,
  type Drive,
  dockingStageOf,
  goalOf,
  metersBetween,
  outcomeOf,
  type Point,
  positionOf,
} from './nav2.ts';
import { type OpenSocket, Rosbridge, type Subscription } from './rosbridge.ts';
import { openWebSocket } from './web-socket.ts';

interface Ros2Ports {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
  /** Called on each change of the report, never synchronously from a method of the body. */
  onReport(report: BodyReport): void;
  /** Called whenever the robot reports its coordinates. */
  readonly onSpot?: ((spot: Spot) => void) | undefined;
  /** Whether rosbridge responds. May repeat a value. */
  readonly onBoard?: ((answers: boolean) => void) | undefined;
  /** Receives warnings for the operator. */
  readonly onNotice?: ((text: string) => void) | undefined;
  /** The ids of the pads, in the order of the roster. */
  readonly pads: readonly string[];
  /** Whether the robot may be in a dock. */
  readonly memory: PadMemory;
  /** Replaces the WebSocket in tests. */
  readonly openSocket?: OpenSocket;
}

/** A running robot publishes its battery state within this time. */
const FIRST_BATTERY_TIMEOUT_MS = 4000;
/** Most drivers publish the battery state every second, and the slowest every minute. */
const BATTERY_SILENT_MS = 90_000;
/** Time for Nav2 to stop the robot when this process ends. */
const STOP_MS = 1000;
/** The saved byte is the index. Earlier releases read every value but 0 as "in a dock". */
const SAVED_ZONES = ['clear', 'perhaps', 'inside', 'staging'] as const;
/** Less than the distance to the staging pose, from where a person may have carried the robot. */
const AT_DOCK_METERS = 0.5;
const BATTERY_STATE = 'sensor_msgs/msg/BatteryState';
/** The robot's pose on its map, from Nav2's localization. */
const POSE = { topic: 'amcl_pose', type: 'geometry_msgs/msg/PoseWithCovarianceStamped' } as const;
/**
 * The topic on which Roost publishes its commands, for the program that drives the robot at work.
 */
const COMMAND_TOPIC = { topic: 'roost', type: 'std_msgs/msg/String' } as const;

/**
 * Resolves when the battery is known, or after a timeout with a fault in the report. The body keeps
 * reconnecting in that case.
 */
export async function openRos2Body(board: Ros2Board, ports: Ros2Ports): Promise<Body> {
  const body = new Ros2Body(board, ports);
  await body.ready;
  return body;
}

class Ros2Body implements Body {
  readonly undockMs: number;
  /** Resolves when the first report is available. */
  readonly ready: Promise<void>;
  private readonly board: Ros2Board;
  private readonly ports: Ros2Ports;
  private readonly motion: Nav2Motion;
  private readonly bridge: Rosbridge;
  private readonly batteryReader = new BatteryReader();
  private readonly chargeDetector = new ChargeDetector();
  private readonly job: JobState;
  private readonly updateTimer: Timer;
  private readonly reportTimer: Timer;
  private readonly batteryTimer: Timer;
  private readonly stopTimer: Timer;
  private battery: BatteryReading = UNREAD;
  private isBatterySilent = false;
  private drive: Drive = 'dock';
  /** The id of the pad to approach. */
  private target = '';
  private position: Point | null = null;
  /** The pad that the robot has docked at without a command, if its position shows that. */
  private foundOn: number | null = null;
  /** Null until the first report is known. */
  private reports: ReportQueue | null = null;
  private resolveReady: (() => void) | null = null;
  /** Set while closing. Called when Nav2 has ended its goal. */
  private nowStopped: (() => void) | null = null;
  private isOpen = true;

  constructor(board: Ros2Board, ports: Ros2Ports) {
    const { clock, makeTimer, memory, openSocket = openWebSocket } = ports;
    this.board = board;
    this.ports = ports;
    this.undockMs = board.leaveMs;
    this.motion = new Nav2Motion(board, zoneOf(memory.remembered));
    this.job = new JobState(ports, () => this.update());
    this.updateTimer = makeTimer(() => this.update());
    this.reportTimer = makeTimer(() => this.reports?.deliver((report) => ports.onReport(report)));
    this.batteryTimer = makeTimer(() => this.missBattery());
    this.stopTimer = makeTimer(() => this.nowStopped?.());
    this.ready = new Promise((resolve) => {
      this.resolveReady = resolve;
    });
    this.batteryTimer.set(clock.nowMs() + FIRST_BATTERY_TIMEOUT_MS);
    const hear = (message: unknown) => this.handleBattery(message);
    this.bridge = new Rosbridge({
      ...{ url: board.url, clock, makeTimer, openSocket },
      topics: new Map<string, Subscription>([
        [this.named(board.battery), { type: BATTERY_STATE, hear }],
        [this.named(POSE.topic), { type: POSE.type, hear: (message) => this.handlePose(message) }],
        ...JOB_TOPICS.map(({ key, topic, type }) => {
          const name = this.named(topic);
          const hear = (message: unknown): void => {
            if (this.isOpen) this.job.hear(key, name, message);
          };
          // A throttle would drop a change that follows a repetition closely.
          return [name, { type, hear, isUnthrottled: true }] as const;
        }),
      ]),
      publishedTopics: new Map([[this.named(COMMAND_TOPIC.topic), COMMAND_TOPIC.type]]),
      onUp: () => this.up(),
      onDown: (reason) => this.down(reason),
      onReady: () => this.update(),
      onFeedback: (values) => this.handleFeedback(values),
      onEnd: (end) => {
        this.nowStopped?.();
        const outcome = outcomeOf(this.drive, end);
        const leavesDock = this.drive === 'undock' || this.drive === 'back-out';
        if (leavesDock && outcome === 'done') this.chargeDetector.reset();
        this.motion.ended(outcome);
        this.update();
      },
    });
  }

  report(): BodyReport {
    const { place, fault, alarm, alarmCode } = this.motion;
    const { batteryPercent, charging, paused } = this.battery;
    const silent = this.isBatterySilent && fault === null ? this.silence() : null;
    const report = {
      place,
      batteryPercent,
      charging,
      ...problemFields(
        withCode('rosbridge-unavailable', fault),
        withCode(alarmCode, alarm) ?? withCode('gauge-silent', silent),
      ),
      ...this.job.report(),
    };
    if (place !== 'docked') return report;
    const pad = this.foundOn;
    return { ...report, ...(paused && { paused }), ...(pad !== null && { pad }) };
  }

  command(command: BodyCommand): void {
    if (!this.isOpen) return;
    const order: RobotOrder =
      'pad' in command ? { ...command, pad: this.ports.pads[command.pad]! } : command;
    if (order.do === 'approach') this.target = order.pad;
    this.bridge.publish(this.named(COMMAND_TOPIC.topic), { data: JSON.stringify(order) });
    this.motion.command(command.do);
    this.update();
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    this.isOpen = false;
    for (const timer of [this.updateTimer, this.reportTimer, this.batteryTimer]) timer.set(null);
    this.job.reset();
    this.markReady();
    if (this.bridge.isBusy) {
      // rosbridge discards unread messages when a connection closes, so wait for the cancellation.
      const stopped = new Promise<void>((resolve) => {
        this.nowStopped = resolve;
      });
      this.stopTimer.set(this.ports.clock.nowMs() + STOP_MS);
      this.bridge.cancel();
      await stopped;
      this.stopTimer.set(null);
    }
    this.bridge.close();
  }

  private up(): void {
    this.ports.onBoard?.(true);
    this.motion.up();
    this.update();
  }

  private down(reason: string): void {
    this.nowStopped?.();
    this.ports.onBoard?.(false);
    this.battery = UNREAD;
    this.job.reset();
    this.motion.down(reason);
    this.update();
  }

  private handleBattery(message: unknown): void {
    if (!this.isOpen) return;
    this.battery = this.batteryReader.read(message);
    this.isBatterySilent = false;
    if (this.board.detectDocking !== false) this.detectDocking();
    this.batteryTimer.set(this.ports.clock.nowMs() + BATTERY_SILENT_MS);
    this.markReady();
    this.update();
  }

  private detectDocking(): void {
    const charge = this.chargeDetector.update(this.battery.charging, this.ports.clock.nowMs());
    if (charge === 'no') return;
    // Away from a dock, the robot may be charging on a cable, and must not drive off.
    const isElsewhere = this.motion.place === 'away' && this.padAtPosition() === null;
    if (isElsewhere && !this.board.detectDocking) return;
    const before = this.motion.place;
    this.motion.charging(charge === 'steady');
    if (this.motion.place !== before) this.foundOn = this.padAtPosition();
  }

  private padAtPosition(): number | null {
    const { position } = this;
    const near = this.ports.pads.flatMap((id, pad) => {
      const pose = this.board.dockPoses?.[id];
      return position && pose && metersBetween(position, pose) <= AT_DOCK_METERS ? [pad] : [];
    });
    return near.length === 1 ? near[0]! : null;
  }

  private handlePose(message: unknown): void {
    this.position = positionOf(Object(message).pose);
    if (this.position !== null) this.ports.onSpot?.([this.position.x, this.position.y]);
  }

  private handleFeedback(values: unknown): void {
    const nowMs = this.ports.clock.nowMs();
    if (this.drive === 'dock') this.motion.dockingFeedback(dockingStageOf(values), nowMs);
    if (this.drive === 'to-waiting-pose')
      this.motion.navigationFeedback(positionOf(Object(values).current_pose), nowMs);
    this.update();
  }

  private missBattery(): void {
    this.battery = UNREAD;
    this.isBatterySilent = true;
    this.markReady();
    this.update();
  }

  /** Resolves a relative name in the robot's namespace. */
  private named(topic: string): string {
    return topic.startsWith('/') ? topic : `${this.board.namespace}/${topic}`;
  }

  private silence(): string {
    const topic = this.named(this.board.battery);
    return `no messages are arriving on ${topic}: check the robot's battery driver, or set battery to the correct topic`;
  }

  /** Executes the requests that are due, and queues a report. */
  private update(): void {
    if (!this.isOpen) return;
    const { clock } = this.ports;
    for (;;) {
      const request = this.motion.next(clock.nowMs(), this.bridge);
      if (request === null) break;
      this.execute(request);
    }
    if (this.motion.place !== 'docked') this.foundOn = null;
    this.updateTimer.set(this.motion.nextMs());
    this.reports?.add(this.report());
    // Deferred, so that the role receives the report as a separate input.
    this.reportTimer.set(clock.nowMs());
  }

  private execute(request: Request): void {
    switch (request.do) {
      case 'cancel':
        this.bridge.cancel();
        break;
      case 'abandon':
        this.bridge.abandon();
        break;
      case 'cancel-all':
        for (const action of request.scope === 'docking' ? [DOCK_ACTION] : actionsOf(this.board))
          this.bridge.cancelAll(this.named(action));
        break;
      case 'remember':
        this.ports.memory.store.save(Uint8Array.of(SAVED_ZONES.indexOf(request.zone))).then(
          () => {
            this.motion.saved();
            this.update();
          },
          () => {},
        );
        break;
      case 'drive': {
        this.drive = request.drive;
        const goal = goalOf(request.drive, this.board, this.target);
        this.bridge.send({ ...goal, action: this.named(goal.action) });
        break;
      }
    }
  }

  private markReady(): void {
    if (this.resolveReady === null) return;
    this.reports ??= new ReportQueue(this.report());
    this.resolveReady();
    this.resolveReady = null;
  }
}

function zoneOf(remembered: Uint8Array | null): Zone {
  return remembered === null ? 'unknown' : (SAVED_ZONES[remembered[0]!] ?? 'perhaps');
}
