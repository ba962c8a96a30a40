/**
 * The body of a robot that Nav2 drives: connects motion.ts to rosbridge and to the disk.
 *
 * A program that drives the robot at work reads Roost's commands on the topic `roost`. It has to
 * release the robot from `approach`, `leave` or `stop` until the next `work` or `wait`.
 */

import type { OffDockSource } from '../../src/roles/charging/index.ts';
import type { BodyCommand, BodyReport } from '../../src/roles/index.ts';
import { problemFields, withCode } from '../../src/roles/index.ts';
import type { Body, ReportPorts, Timer } from '../../src/runtime/ports.ts';
import type { OwnRobotPorts } from '../program/own-robot.ts';
import { ReportQueue } from '../report-queue.ts';
import { BatteryReader, type BatteryReading, UNREAD } from './battery-reader.ts';
import { fullName, type Ros2Board } from './board.ts';
import { COMMAND_TOPIC, CommandTopic } from './command-topic.ts';
import { CREATE3, DOCK_STATUS, NAV2 } from './docking-interfaces.ts';
import { JOB_TOPICS, JobState } from './job-state.ts';
import { Locator } from './locator.ts';
import { Nav2Motion, type Request, type RobotState, type Zone } from './motion.ts';
import {
  activeGoalsOf,
  type Drive,
  dockingStageOf,
  drivingActionsOf,
  goalOf,
  isApproach,
  NAVIGATE_ACTION,
  NAVIGATION_STATUS,
  outcomeOf,
  positionOf,
} from './nav2.ts';
import {
  CANCELED,
  type GoalEnd,
  type OpenSocket,
  Rosbridge,
  type Subscription,
} from './rosbridge.ts';
import { Servers } from './servers.ts';
import { Way } from './way.ts';
import { openWebSocket } from './web-socket.ts';

interface Ros2Ports
  extends ReportPorts<BodyReport>,
    Pick<OwnRobotPorts, 'onSpot' | 'onNotice' | 'pads' | 'memory'> {
  /** The pads that are not corridors. A retired one counts, because its dock may still be there. */
  readonly chargingPads?: readonly string[];
  /** The pads that this robot may charge on. Defaults to all. */
  readonly usablePads?: readonly string[];
  readonly offDock?: OffDockSource | undefined;
  /** Replaces the WebSocket in tests. */
  readonly openSocket?: OpenSocket;
}

/** A running robot publishes its battery state, pose and dock status within this time. */
const FIRST_MESSAGES_MS = 4000;
/** A Create 3 publishes its battery state up to 10 s apart. */
const FIRST_BASE_BATTERY_MS = 12_000;
const RESUBSCRIBE_EVERY_MS = 15_000;
/** Most drivers publish the battery state every second, and the slowest every minute. */
const BATTERY_SILENT_MS = 90_000;
/** Time for Nav2 to stop the robot when this process ends. */
const STOP_MS = 1000;
/** The saved byte is the index. A program's robot takes 0 and 4 as "not in a dock". */
export const SAVED_ZONES = ['clear', 'perhaps', 'inside', 'staging', null, 'unlocated'] as const;
const BATTERY_STATE = 'sensor_msgs/msg/BatteryState';
/** The robot's pose on its map, from Nav2's localization. */
const POSE = { topic: 'amcl_pose', type: 'geometry_msgs/msg/PoseWithCovarianceStamped' } as const;

/**
 * Resolves when the battery is known, or after a timeout with a fault in the report. The body keeps
 * reconnecting in that case.
 */
export async function openRos2Body(board: Ros2Board, ports: Ros2Ports): Promise<Body> {
  const body = new Ros2Body(board, ports);
  await body.ready.promise;
  return body;
}

class Ros2Body implements Body {
  readonly undockMs: number;
  /** Resolves when the first report is available. */
  readonly ready = Promise.withResolvers<void>();
  private readonly board: Ros2Board;
  private readonly ports: Ros2Ports;
  private readonly motion: Nav2Motion;
  private readonly bridge: Rosbridge;
  private readonly batteryReader = new BatteryReader();
  private readonly servers: Servers;
  private readonly locator: Locator;
  private readonly job: JobState;
  private readonly way: Way | null;
  private readonly commands: CommandTopic;
  /** Roost is cancelling its move aside, which would also hit a goal that the program sent now. */
  private isHandingOver = false;
  private readonly updateTimer: Timer;
  private readonly reportTimer: Timer;
  private readonly batteryTimer: Timer;
  private readonly stopTimer: Timer;
  private readonly listenTimer: Timer;
  /** The first messages of this connection are overdue. */
  private hasWaited = false;
  private battery: BatteryReading = UNREAD;
  private isBatterySilent = false;
  /** The most recent goal. */
  private sent = { drive: 'dock' as Drive, docking: NAV2, action: '' };
  /** The last goal found no server, and is being sent once more. */
  private isResending = false;
  /** The id of the pad to approach. */
  private target: string;
  /** The pad that the robot has docked at without a command, if its position shows that. */
  private foundOn: number | null = null;
  /** Null until the first report is known. */
  private reports: ReportQueue | null = null;
  /** Set while closing. Called when Nav2 has ended its goal. */
  private nowStopped: (() => void) | null = null;
  private isOpen = true;

  constructor(board: Ros2Board, ports: Ros2Ports) {
    const { clock, makeTimer, memory, openSocket = openWebSocket } = ports;
    this.board = board;
    this.ports = ports;
    this.undockMs = board.leaveMs;
    const { usablePads = ports.pads } = ports;
    this.target = usablePads[0] ?? '';
    this.locator = new Locator(board, usablePads, ports.offDock);
    this.way = board.waitingPose ? new Way(board.waitingPose, ports.onNotice) : null;
    this.commands = new CommandTopic(ports.pads, (data) =>
      this.bridge.publish(this.named(COMMAND_TOPIC.topic), { data }),
    );
    this.motion = new Nav2Motion(board, zoneOf(memory.remembered), this.way, () =>
      this.robotState(),
    );
    this.listenTimer = makeTimer(() => this.missMessages());
    this.job = new JobState(ports, () => this.update());
    this.updateTimer = makeTimer(() => this.update());
    this.reportTimer = makeTimer(() => this.reports?.deliver((report) => ports.onReport(report)));
    this.batteryTimer = makeTimer(() => this.missBattery());
    this.stopTimer = makeTimer(() => this.nowStopped?.());
    this.batteryTimer.set(clock.nowMs() + FIRST_MESSAGES_MS);
    const hear = (message: unknown) => this.handleBattery(message);
    this.bridge = new Rosbridge({
      url: board.url,
      clock,
      makeTimer,
      openSocket,
      topics: new Map<string, Subscription>([
        [this.named(board.battery), { type: BATTERY_STATE, hear }],
        [this.named(POSE.topic), { type: POSE.type, hear: (message) => this.handlePose(message) }],
        [
          this.named(DOCK_STATUS.topic),
          { type: DOCK_STATUS.type, hear: (message) => this.handleDockStatus(message) },
        ],
        ...this.wayTopics(),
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
      nested: { outer: this.named(NAV2.dock.action), inner: this.named(NAVIGATE_ACTION) },
      onUp: () => this.up(),
      onDown: (reason) => this.down(reason),
      onReady: () => this.update(),
      onFeedback: (values) => this.handleFeedback(values),
      onEnd: (end) => this.handleEnd(end),
    });
    this.servers = new Servers(board, this.bridge, clock, () => {
      this.nowStopped?.();
      this.update();
    });
  }

  report(): BodyReport {
    const { place, fault, alarm, isPlaceGuessed, isPlaceRemembered, reachablePad } = this.motion;
    const { batteryPercent, charging, paused } = this.battery;
    const silent = this.isBatterySilent && fault === null ? this.silence() : null;
    const report = {
      place,
      ...(isPlaceGuessed && { isPlaceGuessed }),
      ...(isPlaceRemembered && { isPlaceRemembered }),
      ...(this.servers.outage && { isStranded: true }),
      ...(reachablePad !== null && { reachablePad: this.ports.pads.indexOf(reachablePad) }),
      batteryPercent,
      charging,
      ...problemFields(
        withCode('rosbridge-unavailable', fault),
        alarm ?? withCode('gauge-silent', silent),
      ),
      ...this.job.report(),
      ...(this.way && { way: place === 'away' ? this.way.state : ('unmade' as const) }),
    };
    if (place !== 'docked') return report;
    const pad = this.foundOn;
    return { ...report, ...(paused && { paused }), ...(pad !== null && { pad }) };
  }

  command(command: BodyCommand): void {
    if (!this.isOpen) return;
    const { motion, way, commands } = this;
    if (command.do === 'approach') this.target = this.ports.pads[command.pad]!;
    const isNews = commands.add(command);
    if (motion.fault === null)
      way?.command(command, motion.isBoundForWaitingPose, this.ports.clock.nowMs());
    const endsMove = motion.isMakingWay && !way?.wantsDrive;
    const freesProgram = command.do === 'work' || command.do === 'wait';
    this.isHandingOver = freesProgram && (this.isHandingOver || endsMove);
    if (!this.isHandingOver) commands.flush();
    if (isNews || !('makeWay' in command)) motion.command(command.do);
    if (command.do === 'stop' && command.moved && motion.carried()) this.locator.noteCarried();
    // The role must see an approach begin, even if it fails immediately.
    this.reports?.add(this.report());
    this.update();
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    this.isOpen = false;
    for (const timer of [this.updateTimer, this.reportTimer, this.batteryTimer, this.listenTimer])
      timer.set(null);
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

  private wayTopics(): [string, Subscription][] {
    const { way } = this;
    if (way === null) return [];
    const { topic, type } = NAVIGATION_STATUS;
    const hear = (message: unknown): void => {
      way.noteGoals(activeGoalsOf(message));
      this.update();
    };
    return [[this.named(topic), { type, hear, isUnthrottled: true }]];
  }

  private up(): void {
    this.commands.reset();
    this.ports.onBoard?.(true);
    this.awaitMessages();
    this.servers.connect();
    this.motion.up();
    this.update();
  }

  private down(reason: string): void {
    this.nowStopped?.();
    this.ports.onBoard?.(false);
    const hadBattery = this.battery !== UNREAD;
    this.battery = UNREAD;
    this.job.reset();
    this.listenTimer.set(null);
    this.locator.disconnect();
    this.servers.disconnect();
    this.way?.disconnect();
    if (this.reports === null && hadBattery) this.batteryTimer.set(this.ports.clock.nowMs());
    this.motion.down(reason);
    this.update();
  }

  private handleBattery(message: unknown): void {
    if (!this.isOpen) return;
    const nowMs = this.ports.clock.nowMs();
    // The dock status of a base that has just started may follow.
    if (this.isBatterySilent && !this.hasHeard(DOCK_STATUS.topic)) this.awaitMessages();
    this.battery = this.batteryReader.read(message, this.servers.docking === CREATE3);
    this.isBatterySilent = false;
    this.locator.noteBattery(this.battery, nowMs);
    this.batteryTimer.set(nowMs + BATTERY_SILENT_MS);
    this.update();
  }

  private handlePose(message: unknown): void {
    const position = positionOf(Object(message).pose);
    if (this.locator.notePosition(position)) this.motion.moved(this.ports.clock.nowMs());
    if (position !== null) this.ports.onSpot?.([position.x, position.y]);
    this.update();
  }

  private handleDockStatus(message: unknown): void {
    const { is_docked: isDocked, dock_visible: seesDock } = Object(message);
    if (!this.isOpen || typeof isDocked !== 'boolean') return;
    const nowMs = this.ports.clock.nowMs();
    const before = this.servers.docking;
    this.servers.noteDockStatus();
    if (this.servers.docking !== before && this.battery === UNREAD)
      this.batteryTimer.set(nowMs + FIRST_BASE_BATTERY_MS);
    this.locator.noteDockStatus(isDocked, seesDock === true, nowMs);
    this.update();
  }

  private handleFeedback(values: unknown): void {
    const nowMs = this.ports.clock.nowMs();
    if (this.sent.action === NAV2.dock.action) {
      const stage = dockingStageOf(values);
      if (stage === 'entering') this.locator.noteEntering();
      this.motion.dockingFeedback(stage, nowMs);
    } else if (this.sent.action === NAVIGATE_ACTION)
      this.motion.navigationFeedback(positionOf(Object(values).current_pose), nowMs);
    else this.motion.moved(nowMs);
    this.update();
  }

  private handleEnd(end: GoalEnd): void {
    this.nowStopped?.();
    const nowMs = this.ports.clock.nowMs();
    const { drive, docking } = this.sent;
    const usesInterface = drive === 'dock' || drive === 'undock';
    const lacks = 'failure' in end ? end.lacks : undefined;
    // rosbridge waits only a second for a server, which a first discovery can exceed.
    this.isResending = lacks === 'server' && !this.isResending;
    const isUnknownType = usesInterface && docking !== CREATE3 && lacks === 'type';
    const mustResend = this.isResending || (isUnknownType && this.servers.noteUnknownType());
    const outcome = mustResend ? 'resend' : outcomeOf(drive, docking, end);
    if ('failure' in end && !mustResend) this.checkServer();
    if (outcome === 'done' && (usesInterface || drive === 'back-out'))
      this.locator.noteResult(drive === 'dock', nowMs);
    if (this.bridge.takeStrayCancel(this.named(this.sent.action), end)) this.motion.interrupted();
    else if ('status' in end && end.status === CANCELED && this.motion.isBoundForWaitingPose)
      this.way?.noteCancellation();
    this.motion.ended(outcome, nowMs);
    if (!('failure' in end) && isApproach(drive)) this.locator.noteTurn();
    this.update();
  }

  /** The most recent goal was refused, or has no result. */
  private checkServer(): void {
    const { drive } = this.sent;
    if (drive === 'dock' || drive === 'undock') this.servers.checkDockingServer();
    else if (drive !== 'turn' && drive !== 'nudge') this.servers.checkNavigation();
  }

  private missBattery(): void {
    this.battery = UNREAD;
    this.isBatterySilent = true;
    this.hasWaited ||= this.reports === null;
    this.update();
  }

  private awaitMessages(): void {
    this.hasWaited = false;
    this.listenTimer.set(this.ports.clock.nowMs() + FIRST_MESSAGES_MS);
  }

  private missMessages(): void {
    if (!this.hasHeard(this.board.battery)) {
      for (const topic of [this.board.battery, DOCK_STATUS.topic])
        if (!this.hasHeard(topic)) this.bridge.resubscribe(this.named(topic));
      this.listenTimer.set(this.ports.clock.nowMs() + RESUBSCRIBE_EVERY_MS);
    }
    this.hasWaited = true;
    this.update();
  }

  private hasHeard(topic: string): boolean {
    return this.bridge.hasHeard(this.named(topic));
  }

  /** After connecting, no decision rests on whichever message happens to arrive first. */
  private get isInformed(): boolean {
    if (this.hasWaited) return true;
    if (!this.hasHeard(this.board.battery)) return false;
    if (this.board.dockPoses === undefined) return true;
    const [base, server] = this.misses;
    const mayBeBase = !base || Boolean(server);
    return this.hasHeard(POSE.topic) && (this.hasHeard(DOCK_STATUS.topic) || !mayBeBase);
  }

  /** How often the base and the docking server were found missing. */
  private get misses(): (number | null)[] {
    return [CREATE3, NAV2].map(({ dock }) => this.bridge.missesOf(this.named(dock.action)));
  }

  private get mayBeBooting(): boolean {
    if (this.hasHeard(this.board.battery) || this.hasHeard(DOCK_STATUS.topic)) return false;
    return this.misses[0] === 0 || !this.servers.canDock;
  }

  private robotState(): RobotState {
    const { bridge, locator, servers, isInformed } = this;
    const { pads, chargingPads = pads } = this.ports;
    return {
      servers,
      serverMisses: bridge.missesOf(this.named(NAV2.undock.action)),
      target: this.target,
      onlyPad: chargingPads.length === 1 ? chargingPads[0]! : null,
      padInFront: locator.padInFront,
      seesDock: locator.seesDock,
      evidence: isInformed ? locator.evidence : 'none',
      isChargeSteady: locator.isChargeSteady,
      contact: locator.contact,
      isSensing: locator.contact === null ? this.battery !== UNREAD : servers.isBaseHeard,
      isPoseOutdated: locator.isPoseOutdated,
      mayBeBooting: this.mayBeBooting,
      isReady: bridge.isReady && isInformed,
      isGoalGone: bridge.isGoalGone,
    };
  }

  private named(topic: string): string {
    return fullName(this.board, topic);
  }

  private silence(): string {
    const topic = this.named(this.board.battery);
    return `no messages are arriving on ${topic}: check the robot's battery driver, or set battery to the correct topic`;
  }

  /** Executes the requests that are due, and queues a report. */
  private update(): void {
    if (!this.isOpen) return;
    const { clock } = this.ports;
    const wasDocked = this.motion.place === 'docked' && this.reports !== null;
    for (;;) {
      this.servers.advance({ isInformed: this.isInformed, contact: this.locator.contact });
      this.observeWay();
      const request = this.motion.next(clock.nowMs());
      if (request === null) break;
      this.execute(request);
    }
    this.isHandingOver &&= this.bridge.isBusy || !this.bridge.isReady;
    if (!this.isHandingOver) this.commands.flush();
    if (this.motion.place !== 'docked') this.foundOn = null;
    else if (!wasDocked && this.locator.pad !== null)
      this.foundOn = this.ports.pads.indexOf(this.locator.pad);
    const isKnown =
      this.battery !== UNREAD && this.isInformed && (this.bridge.isReady || this.hasWaited);
    if (isKnown || this.isBatterySilent) this.markReady();
    const times = [
      ...this.motion.dueTimesMs,
      ...this.servers.dueTimesMs,
      this.way?.dueAtMs ?? null,
    ].filter((ms) => ms !== null);
    this.updateTimer.set(times.length === 0 ? null : Math.min(...times));
    this.reports?.add(this.report());
    // Deferred, so that the role receives the report as a separate input.
    this.reportTimer.set(clock.nowMs());
  }

  private observeWay(): void {
    const { way, locator, bridge, job, ports } = this;
    way?.observe(
      {
        position: locator.position,
        hasGoal: bridge.isBusy,
        activity: job.report().activity,
      },
      ports.clock.nowMs(),
    );
  }

  private execute(request: Request): void {
    switch (request.do) {
      case 'cancel':
        this.bridge.cancel();
        break;
      case 'abandon':
        this.bridge.abandon();
        // A server that has crashed never reports the end of its goals.
        this.way?.noteGoals([]);
        this.checkServer();
        break;
      case 'cancel-all':
        for (const action of this.actionsOf(request.scope))
          this.bridge.cancelAll(this.named(action));
        this.servers.noteCancellation();
        break;
      case 'check-navigation':
        this.servers.checkNavigation();
        break;
      case 'probe':
        // One node serves docking and undocking, and no undocking is running now.
        this.bridge.cancelAll(this.named(NAV2.undock.action));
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
      case 'drive':
        this.drive(request.drive);
        break;
    }
  }

  /** Includes both kinds of docking, because an earlier process may have detected the other one. */
  private actionsOf(scope: 'docking' | 'driving'): string[] {
    const docking = [NAV2, CREATE3].flatMap(({ dock, undock }) => [dock.action, undock.action]);
    return scope === 'docking' ? docking : [...docking, ...drivingActionsOf(this.board)];
  }

  private drive(drive: Drive): void {
    const docking = this.servers.docking;
    const pad = drive === 'back-out' ? (this.locator.nearestPad ?? this.target) : this.target;
    const goal = goalOf(drive, docking, this.board, pad);
    if ('message' in goal) {
      this.motion.ended(goal, this.ports.clock.nowMs());
      return;
    }
    if (drive === 'dock' && docking === CREATE3) this.locator.noteEntering();
    this.sent = { drive, docking, action: goal.action };
    this.bridge.send({ ...goal, action: this.named(goal.action) });
  }

  private markReady(): void {
    if (this.reports !== null) return;
    this.reports = new ReportQueue(this.report());
    this.ready.resolve();
  }
}

function zoneOf(remembered: Uint8Array | null): Zone {
  return remembered === null ? 'unknown' : (SAVED_ZONES[remembered[0]!] ?? 'perhaps');
}
