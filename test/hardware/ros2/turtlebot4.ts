/**
 * A TurtleBot 4: Nav2 on top of a Create 3 base. Modelled on irobot_create_msgs 2.1.0, the docking
 * behavior of create3_sim 3.0.3, the Create 3 manual, and turtlebot4 1.0.4. On Jazzy, the base's topics
 * and actions pass through create3_republisher 1.0.0.
 */

import type { Pose } from '../../../hardware/ros2/board.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import { Nav2Robot, type Nav2RobotOptions, type Script } from './nav2-robot.ts';
import type { GoalHandle } from './rosbridge-double.ts';

const BEAM_METERS = 1;
const BEAM_RADIANS = Math.PI / 4;
const UNDOCK_METERS = 0.4;
export const BASE_MS = { dock: 6000, reverse: 2700, turn: 4000, limit: 30_000, feedback: 3000 };
const STATUS_EVERY_MS = 1000;
/** Any code but 0 aborts the goal. The base's results have no codes. */
const ABORT = 1;

export class TurtleBot4 extends Nav2Robot {
  /** The true pose of a robot on each dock. */
  dockPoses: readonly Pose[] = [{ x: 4, y: -1, yaw: 0 }];
  /** Replaces `is_docked` in the dock status. */
  dockSignal: boolean | null = null;
  rejections = 0;
  hasLidarNode = true;
  override batteryEveryMs = 10_000;
  private isBaseUp = true;
  /** The republisher uses the null handle of a goal that the base has rejected. */
  hasRepublisherCrashed = false;
  /** The service `start_motor` was called during this stay on the dock. */
  private isLidarStarted = false;
  /** Nav2 has started, and becomes active with the first scan. */
  private awaitsScan = false;
  /** Subscribed before the best-effort publisher existed, so rosbridge chose an incompatible QoS. */
  private readonly deafTopics = new Set<string>();
  private readonly statusTimer: Timer;

  /** Jazzy has a docking server without docks, and Humble has none. */
  constructor(options: Nav2RobotOptions) {
    super({ ...options, docks: [] });
    this.hasDockingServer = options.distro !== 'humble';
    this.position = { x: 2, y: -1 };
    this.statusTimer = options.makeTimer(() => this.publishStatus());
  }

  placeOnDock(): void {
    this.setWhere('docked');
    this.moveTo(this.dockPoses[0]!);
  }

  /** The base's goals get no result, and its topics fall silent. Nav2 keeps running. */
  stopBase(): void {
    this.isBaseUp = false;
    this.dropRuns(({ action }) => this.isBaseAction(action));
  }

  startBase(): void {
    this.isBaseUp = true;
  }

  /** Nav2 starts with its localization, which has an initial pose in its parameters. */
  launchNav2(): void {
    this.breakNav2('inactive');
    this.awaitsScan = true;
  }

  override breakNav2(how: 'inactive' | 'crashed' | 'hung'): void {
    this.awaitsScan = false;
    super.breakNav2(how);
  }

  override serve(service: string): object | null | undefined {
    if (service !== this.named('start_motor') || !this.hasLidarNode) return super.serve(service);
    this.isLidarStarted = true;
    return {};
  }

  override end(): void {
    super.end();
    this.stopBase();
    this.statusTimer.set(null);
  }

  override fieldsOf(type: string): readonly string[] | undefined {
    if (type === 'irobot_create_msgs/action/RotateAngle') return ['angle', 'max_rotation_speed'];
    return /^irobot_create_msgs\/action\/(Dock|Undock)$/.test(type) ? [] : super.fieldsOf(type);
  }

  /** On Jazzy, a republisher on the Raspberry Pi offers the actions even without the base. */
  override hasServer(action: string): boolean {
    if (!this.isBaseAction(action)) return super.hasServer(action);
    if (this.missingActions.includes(action)) return false;
    return this.hasRepublisher ? !this.hasRepublisherCrashed : this.isBaseUp;
  }

  override subscribed(topic: string, type: string): void {
    if (this.hasServer(this.named('dock'))) this.deafTopics.delete(topic);
    else this.deafTopics.add(topic);
    super.subscribed(topic, type);
    if (topic === this.named('dock_status') && type === 'irobot_create_msgs/msg/DockStatus')
      this.statusTimer.set(this.options.clock.nowMs() + STATUS_EVERY_MS / 2);
  }

  override start(goal: GoalHandle): void {
    if (!this.isBaseAction(goal.action)) {
      super.start(goal);
      return;
    }
    if (!this.isBaseUp) return;
    const isBusy = this.runs.some((run) => this.isBaseAction(run.goal.action));
    const isPossible =
      goal.action === this.named('dock') ? !this.isCharging && this.visibleDock : this.isCharging;
    if (goal.action === this.named('rotate_angle') || (isPossible && !isBusy)) {
      this.run(goal);
      return;
    }
    this.rejections += 1;
    if (this.hasRepublisher) this.hasRepublisherCrashed = true;
    else goal.reject();
  }

  private get hasRepublisher(): boolean {
    return this.options.distro !== 'humble';
  }

  /** The power saver stops the lidar on the dock. */
  private get isLidarOn(): boolean {
    return !this.isCharging || this.isLidarStarted;
  }

  protected override get publishesPose(): boolean {
    return super.publishesPose && this.isLidarOn;
  }

  protected override isNav2Goal({ action }: GoalHandle): boolean {
    return !this.isBaseAction(action);
  }

  protected override resultOf(goal: GoalHandle, values: object): object {
    return this.isNav2Goal(goal) ? super.resultOf(goal, values) : { is_docked: this.isCharging };
  }

  protected override scriptOf(goal: GoalHandle): Script {
    if (goal.action === this.named('dock')) return this.dockBase(goal);
    if (goal.action === this.named('undock')) return this.undockBase();
    if (goal.action === this.named('rotate_angle')) return this.rotate(goal);
    if (goal.action === this.named('backup')) throw new Error('the base limits reversing');
    return super.scriptOf(goal);
  }

  protected override get canMove(): boolean {
    return this.isBaseUp && !this.hasRepublisherCrashed && !this.isStuck;
  }

  /** The base is round, so it can turn on the dock and drive off forward. */
  protected override navigated(): void {
    const isNear = this.dockPoses.some((pose) => this.metersTo(pose) < UNDOCK_METERS);
    if (this.where !== 'away') this.setWhere(isNear ? 'half' : 'away');
    this.moveTo(this.position);
  }

  /** The base leaves `power_supply_status` unknown. */
  protected override batteryMessage(percentage: number): object | null {
    if (!this.publishes('battery_state')) return null;
    return { percentage, power_supply_status: 0, current: this.isCharging ? 0.9 : -0.7 };
  }

  private isBaseAction(action: string): boolean {
    return ['dock', 'undock', 'rotate_angle'].some((name) => action === this.named(name));
  }

  private publishes(topic: string): boolean {
    return this.isBaseUp && !this.hasRepublisherCrashed && !this.deafTopics.has(this.named(topic));
  }

  private metersTo({ x, y }: Pose): number {
    return Math.hypot(x - this.position.x, y - this.position.y);
  }

  private get visibleDock(): Pose | undefined {
    const isAhead = (angle: number): boolean => Math.cos(angle) > Math.cos(BEAM_RADIANS);
    return this.dockPoses.find((pose) => {
      const bearing = Math.atan2(pose.y - this.position.y, pose.x - this.position.x);
      const isInBeam = this.metersTo(pose) <= BEAM_METERS && isAhead(bearing - pose.yaw);
      return this.hasPower && isInBeam && isAhead(bearing - this.yaw);
    });
  }

  private *dockBase({ feedback }: GoalHandle): Script {
    const dock = this.visibleDock!;
    this.moveTo({ x: (this.position.x + dock.x) / 2, y: (this.position.y + dock.y) / 2 });
    this.setWhere('half');
    for (let ms = 0; ms < BASE_MS.dock; ms += BASE_MS.feedback) {
      yield ['forward', BASE_MS.feedback];
      if (!this.hasRepublisher) feedback({ sees_dock: this.hasPower });
    }
    this.moveTo({ x: dock.x, y: dock.y });
    if (this.takeFailure() !== null) return ABORT;
    this.setWhere('docked');
    return this.isCharging ? 0 : ABORT;
  }

  private *rotate({ args }: GoalHandle): Script {
    yield ['forward', (BASE_MS.turn * Math.abs(args.angle!)) / Math.PI];
    this.yaw += args.angle!;
    return 0;
  }

  private *undockBase(): Script {
    if (this.isStuck) {
      yield ['backward', BASE_MS.limit];
      return this.isCharging ? ABORT : 0;
    }
    this.setWhere('half');
    yield ['backward', BASE_MS.reverse];
    const { x, y } = this.position;
    this.moveTo({
      x: x - UNDOCK_METERS * Math.cos(this.yaw),
      y: y - UNDOCK_METERS * Math.sin(this.yaw),
    });
    this.yaw += Math.PI;
    yield ['backward', BASE_MS.turn];
    this.setWhere('away');
    return 0;
  }

  /** The base senses neither the beams nor the contacts of a dock without power. */
  private publishStatus(): void {
    this.isLidarStarted &&= this.isCharging;
    if (this.awaitsScan && this.isLidarOn) this.restartNav2();
    const status = {
      is_docked: this.dockSignal ?? this.isCharging,
      dock_visible: this.visibleDock !== undefined,
    };
    if (this.publishes('dock_status')) this.bridge.publish(this.named('dock_status'), status);
    this.statusTimer.set(this.options.clock.nowMs() + STATUS_EVERY_MS);
  }
}
