/**
 * A Nav2 robot behind rosbridge, modelled on the sources of Nav2's docking server, its behaviors
 * and the definitions in nav2_msgs and sensor_msgs. On Humble, the server is opennav_docking 0.0.2.
 */

import type { OpenSocket } from '../../../hardware/ros2/rosbridge.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import {
  type GoalHandle,
  type Message,
  RosbridgeDouble,
  type RosbridgeSettings,
  type RosGraph,
} from './rosbridge-double.ts';

export interface Nav2RobotOptions extends RosbridgeSettings {
  readonly batteryPercent: number;
  /** The dock database of the docking server. */
  readonly docks?: readonly string[];
  /** The dock plugins of the docking server. A dock in the database has the first type. */
  readonly dockTypes?: readonly string[];
  /** The `percentage` of a full battery. */
  readonly whole?: number;
  readonly namespace?: string;
  readonly distro?: 'humble' | 'jazzy' | 'kilted';
}

type Motors = 'off' | 'forward' | 'backward';

/** A goal in progress. Its script yields the time to wait and returns the error code. */
interface Run {
  readonly id: number;
  readonly goal: GoalHandle;
  readonly script: Script;
  readonly timer: Timer;
  motors: Motors;
  isStaging: boolean;
  /** On Humble: a cancellation is waiting for the end of the staging. */
  isCancelling?: boolean;
  hasRetriedStaging?: boolean;
}
export type Script = Generator<readonly [Motors, number], number | 'no result'>;

const [EXECUTING, SUCCEEDED, CANCELED, ABORTED] = [2, 4, 5, 6];
/** The default values of the results of DockRobot and UndockRobot. */
const RESULT = { success: true, error_code: 0, error_msg: '' };
const BEHAVIOR_FIELDS = ['target', 'speed', 'time_allowance'];
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  'nav2_msgs/action/DockRobot': [
    ...['use_dock_id', 'dock_id', 'dock_pose', 'dock_type'],
    ...['max_staging_time', 'navigate_to_staging_pose'],
  ],
  'nav2_msgs/action/UndockRobot': ['dock_type', 'max_undocking_time'],
  'nav2_msgs/action/BackUp': BEHAVIOR_FIELDS,
  'nav2_msgs/action/DriveOnHeading': BEHAVIOR_FIELDS,
  'nav2_msgs/action/NavigateToPose': ['pose', 'behavior_tree'],
};
const ACTIONS = ['dock_robot', 'undock_robot', 'backup', 'drive_on_heading', 'navigate_to_pose'];
export const TO_DOCK_MS = 2000;
const INTO_DOCK_MS = 1000;
export const OUT_OF_DOCK_MS = 4500;
const NAVIGATION_METERS_PER_SECOND = 0.25;
const FEEDBACK_EVERY_MS = 500;
const WAIT_FOR_CHARGE_MS = 5000;
const MAX_RETRIES = 3;
const CHARGING_THRESHOLD_AMPERES = 0.5;
const PERCENT_PER_MS = { charging: 1 / 1000, working: -0.5 / 1000 };

export class Nav2Robot implements RosGraph {
  /** Clear of the docks, partly in one, or in contact. */
  where: 'away' | 'half' | 'docked' = 'away';
  /** On the map. A docking begins, and an undocking ends, here. */
  readonly staging = { x: 3.25, y: -1 };
  position = { x: 3.25, y: -1 };
  yaw = 0;
  /** AMCL publishes nothing before it has an initial pose. */
  isLocalized = true;
  hasDockingServer = true;
  /** Actions without a server, although their nodes are active. */
  missingActions: readonly string[] = [];
  /** The feedback on the way to the staging pose is lost. */
  losesFeedback = false;
  stagingMs = TO_DOCK_MS;
  batteryEveryMs = 250;
  /** The pad that the robot stands on gives power. */
  hasPower = true;
  chargingAmperes = 2;
  /** Replaces fields of the BatteryState messages. Null: none are published. */
  batteryFields: object | null = {};
  /** Ends the next docking with this error code. */
  failure: number | null = null;
  /** The wheels turn, and the robot does not move. */
  isStuck = false;
  /** Navigation keeps looking for a path, and never arrives. */
  isBlocked = false;
  /** Without a path, navigation is aborted. */
  hasPath = true;
  /** What the costmap shows: the dock within the footprint, or an obstacle on the way out. */
  obstacle: 'dock' | 'behind' | null = null;
  /** Distance driven without collision checks. */
  uncheckedMeters = 0;
  readonly goals: Message[];
  readonly heard: Map<string, string[]>;
  /** In place of a WebSocket. */
  readonly openSocket: OpenSocket;
  protected readonly options: Nav2RobotOptions;
  readonly bridge: RosbridgeDouble;
  private readonly batteryTimer: Timer;
  protected runs: Run[] = [];
  private nav2: 'up' | 'inactive' | 'crashed' | 'hung' = 'up';
  /** Nav2 remembers the dock that it detected, and the type that it docked at, until it restarts. */
  private knowsDock = false;
  private dockedType = '';
  private runCount = 0;
  private percent: number;
  private sinceMs: number;

  constructor(options: Nav2RobotOptions) {
    this.options = options;
    this.percent = options.batteryPercent;
    this.sinceMs = options.clock.nowMs();
    this.batteryTimer = options.makeTimer(() => this.publishBattery());
    this.bridge = new RosbridgeDouble(this, options);
    this.goals = this.bridge.goals;
    this.heard = this.bridge.heard;
    this.openSocket = this.bridge.openSocket;
  }

  get motors(): Motors {
    return this.runs.find(({ motors }) => motors !== 'off')?.motors ?? 'off';
  }

  get metersFromStaging(): number {
    return Math.hypot(this.position.x - this.staging.x, this.position.y - this.staging.y);
  }

  /** rosbridge ends, and with it all connections. Nav2 continues. */
  cut(): void {
    this.bridge.cut();
  }

  /**
   * Nav2's goals get no result. The servers of a hung Nav2 are still listed, and
   * those of an inactive one reject goals.
   */
  breakNav2(how: 'inactive' | 'crashed' | 'hung'): void {
    this.nav2 = how;
    this.dropRuns((goal) => this.isNav2Goal(goal));
  }

  restartNav2(): void {
    this.breakNav2('crashed');
    this.nav2 = 'up';
    this.knowsDock = false;
    this.dockedType = '';
  }

  /** Another ROS node sends a goal, for example the program that drives the robot at work. */
  sendGoal(action: string, args: GoalHandle['args']): void {
    this.start({ action: this.named(action), args, feedback() {}, reject() {}, finish() {} });
  }

  moveTo(position: { x: number; y: number }): void {
    this.position = position;
    const msg = { header: { frame_id: 'map' }, pose: { pose: { position } } };
    if (this.publishesPose) this.bridge.publish(this.named('amcl_pose'), msg);
  }

  /** The work program publishes one message on each of the given topics. */
  publishJob(values: { activity?: string; need?: number }): void {
    for (const [key, data] of Object.entries(values))
      this.bridge.publish(this.named(`roost/${key}`), { data });
  }

  end(): void {
    this.breakNav2('crashed');
    this.bridge.cut();
    this.batteryTimer.set(null);
  }

  fieldsOf(type: string): readonly string[] | undefined {
    const isRenamed = this.isHumble && type.endsWith('ockRobot');
    if (isRenamed && !(this.hasDockingServer && type.startsWith('opennav_docking_msgs/')))
      return undefined;
    const fields = FIELDS[isRenamed ? type.replace('opennav_docking', 'nav2') : type];
    const isNewer = fields === BEHAVIOR_FIELDS && this.options.distro === 'kilted';
    return isNewer ? [...fields, 'disable_collision_checks'] : fields;
  }

  hasServer(action: string): boolean {
    if (this.missingActions.includes(action)) return false;
    if (action.endsWith('dock_robot') && !this.hasDockingServer) return false;
    return this.nav2 !== 'crashed' && ACTIONS.some((name) => this.named(name) === action);
  }

  serve(service: string): object | null | undefined {
    const nodes = ['bt_navigator', ...(this.hasDockingServer ? ['docking_server'] : [])];
    const exists = nodes.some((node) => service === this.named(`${node}/get_state`));
    if (!exists || this.nav2 === 'crashed') return undefined;
    return this.nav2 === 'hung' ? null : { current_state: { id: this.nav2 === 'up' ? 3 : 2 } };
  }

  subscribed(topic: string, type: string): void {
    if (topic === this.named('amcl_pose')) this.moveTo(this.position);
    for (const run of this.runs)
      if (topic === `${run.goal.action}/_action/status`) this.publishGoalStatus(run, EXECUTING);
    if (topic !== this.named('battery_state')) return;
    if (type !== 'sensor_msgs/msg/BatteryState') throw new Error(type);
    this.publishBattery();
  }

  /** A goal preempts one of the same action. Docking and undocking wait for each other. */
  start(goal: GoalHandle): void {
    if (this.nav2 === 'inactive') goal.reject();
    if (this.nav2 !== 'up') return;
    // The navigator cannot load another behavior tree, and keeps its running goal.
    if (goal.args.behavior_tree) goal.finish(ABORTED, this.resultOf(goal, { error_code: 0 }));
    else this.run(goal);
  }

  protected run(goal: GoalHandle): void {
    const preempted = this.runs.find((run) => run.goal.action === goal.action);
    if (preempted !== undefined) this.finish(preempted, ABORTED, RESULT);
    const timer = this.options.makeTimer(() => this.advance(run));
    this.runCount += 1;
    const run: Run = {
      id: this.runCount,
      goal,
      script: this.scriptOf(goal),
      timer,
      motors: 'off',
      isStaging: false,
    };
    const isQueued = usesDockingServer(run) && this.runs.some(usesDockingServer);
    this.runs.push(run);
    this.publishGoalStatus(run, EXECUTING);
    if (!isQueued) this.advance(run);
  }

  cancel(matches: (goal: GoalHandle) => boolean): number | null {
    if (this.nav2 === 'hung') return null;
    const staging = this.isHumble ? this.runs.find(({ isStaging }) => isStaging) : undefined;
    // Humble's server blocks on its navigation goal, and retries that goal once.
    if (staging && matches({ ...staging.goal, action: this.named('navigate_to_pose') })) {
      if (staging.hasRetriedStaging)
        this.finish(staging, staging.isCancelling ? CANCELED : ABORTED, {
          success: false,
          error_code: 903,
        });
      staging.hasRetriedStaging = true;
      return 1;
    }
    const cancelled = this.runs.filter(({ goal, isCancelling }) => !isCancelling && matches(goal));
    for (const run of cancelled) {
      if (run === staging) run.isCancelling = true;
      else this.finish(run, CANCELED, { success: false, error_code: run.isStaging ? 903 : 0 });
    }
    return cancelled.length;
  }

  private get isHumble(): boolean {
    return this.options.distro === 'humble';
  }

  protected get publishesPose(): boolean {
    return this.isLocalized && this.nav2 === 'up';
  }

  protected get canMove(): boolean {
    return !this.isStuck;
  }

  protected isNav2Goal(_goal: GoalHandle): boolean {
    return true;
  }

  /** Humble's navigation and behaviors have no error codes. */
  protected resultOf({ action }: GoalHandle, values: object): object {
    return this.isHumble && !action.endsWith('dock_robot') ? {} : values;
  }

  protected navigated(): void {
    if (this.where !== 'away') throw new Error('navigation starts inside the dock');
    this.moveTo(this.position);
  }

  protected batteryMessage(percentage: number): object | null {
    return { percentage, power_supply_status: this.isCharging ? 1 : 2 };
  }

  protected dropRuns(matches: (goal: GoalHandle) => boolean): void {
    for (const { goal, timer } of this.runs) if (matches(goal)) timer.set(null);
    this.runs = this.runs.filter(({ goal }) => !matches(goal));
  }

  protected named(name: string): string {
    return `${this.options.namespace ?? ''}/${name}`;
  }

  protected scriptOf(goal: GoalHandle): Script {
    if (goal.action === this.named('dock_robot')) return this.dock(goal);
    if (goal.action === this.named('undock_robot')) return this.undock(goal);
    if (goal.action === this.named('navigate_to_pose')) return this.navigate(goal);
    return this.driveStraight(goal);
  }

  private advance(run: Run): void {
    if (run.isCancelling) {
      this.finish(run, CANCELED, { success: false, error_code: 0 });
      return;
    }
    const step = run.script.next();
    if (!step.done) {
      run.motors = step.value[0];
      run.timer.set(this.options.clock.nowMs() + step.value[1]);
    } else if (step.value === 'no result') this.finish(run, ABORTED, RESULT);
    else if (step.value === 0) this.finish(run, SUCCEEDED, RESULT);
    else this.finish(run, ABORTED, { ...RESULT, success: false, error_code: step.value });
  }

  private finish(run: Run, status: number, values: object): void {
    const hadServer = this.runs.find(usesDockingServer) === run;
    this.runs = this.runs.filter((other) => other !== run);
    run.timer.set(null);
    run.goal.finish(status, this.resultOf(run.goal, values));
    this.publishGoalStatus(run, status);
    const queued = this.runs.find(usesDockingServer);
    if (hadServer && queued !== undefined) this.advance(queued);
  }

  private publishGoalStatus({ id, goal }: Run, status: number): void {
    const entry = { goal_info: { goal_id: { uuid: btoa(String(id)) } }, status };
    this.bridge.publish(`${goal.action}/_action/status`, { status_list: [entry] });
  }

  private hasPlugin(type: string): boolean {
    const { dockTypes = ['simple'] } = this.options;
    return type === '' ? dockTypes.length === 1 : dockTypes.includes(type);
  }

  private get seesCharge(): boolean {
    return this.isCharging && this.chargingAmperes > CHARGING_THRESHOLD_AMPERES;
  }

  private get seesDock(): boolean {
    return (this.where === 'docked' && this.knowsDock) || this.seesCharge;
  }

  private *dock(goal: GoalHandle): Script {
    const { use_dock_id: byId = true, dock_id: id = '', dock_type: given = '' } = goal.args;
    const { docks = ['p1'], dockTypes = ['simple'] } = this.options;
    const type = byId ? dockTypes[0]! : given;
    if (byId && !docks.includes(id)) return 901;
    if (!this.hasPlugin(type)) return 902;
    if (!byId && goal.args.dock_pose?.header.frame_id !== 'map') return 999;
    if (this.seesDock && !this.isHumble) return 0;
    if (!(yield* this.stage(goal))) return this.takeFailure() ?? 903;
    goal.feedback({ state: 2 });
    if (this.failure === 904) return this.takeFailure()!;
    this.knowsDock = true;
    for (let retries = 0; ; retries += 1) {
      this.where = 'half';
      yield* this.withFeedback(goal, 3, 'forward', INTO_DOCK_MS);
      if (this.failure !== null) return this.takeFailure()!;
      this.setWhere('docked');
      yield* this.withFeedback(goal, 4, 'off', WAIT_FOR_CHARGE_MS, () => this.seesCharge);
      if (this.seesCharge) break;
      if (retries === MAX_RETRIES) return 906;
      this.setWhere('half');
      yield* this.withFeedback(goal, 2, 'backward', OUT_OF_DOCK_MS);
    }
    this.dockedType = type;
    return 0;
  }

  /** Nav2 sends a single feedback message for the whole way to the staging pose. */
  private *stage(goal: GoalHandle): Generator<readonly [Motors, number], boolean> {
    const run = this.runs.find((one) => one.goal === goal)!;
    const preempted = this.runs.find((one) => one.goal.action === this.named('navigate_to_pose'));
    if (preempted !== undefined) this.finish(preempted, ABORTED, RESULT);
    if (!this.losesFeedback) goal.feedback({ state: 1 });
    run.isStaging = true;
    const { isStuck } = this;
    yield ['forward', isStuck ? (goal.args.max_staging_time ?? 1000) * 1000 : this.stagingMs];
    run.isStaging = false;
    if (isStuck || this.failure === 903) return false;
    this.position = this.staging;
    return true;
  }

  private *withFeedback(
    goal: GoalHandle,
    state: number,
    motors: Motors,
    forMs: number,
    isDone = () => false,
  ): Generator<readonly [Motors, number], void> {
    for (let ms = 0; ms < forMs && !isDone(); ms += FEEDBACK_EVERY_MS) {
      goal.feedback({ state });
      yield [motors, FEEDBACK_EVERY_MS];
    }
  }

  protected takeFailure(): number | null {
    const { failure } = this;
    this.failure = null;
    return failure;
  }

  private *undock({ args }: GoalHandle): Script {
    if (!this.hasPlugin(args.dock_type || this.dockedType)) return 902;
    // The docking server returns early, and the goal is aborted with a default result.
    // Humble's does not check, and reverses from anywhere.
    if (!this.seesDock && !this.isHumble) return 'no result';
    const allowedMs = (args.max_undocking_time ?? 30) * 1000;
    const code = yield* this.moveOut(OUT_OF_DOCK_MS, allowedMs, 905);
    if (code === 0) this.dockedType = '';
    return code;
  }

  private *driveStraight({ action, args }: GoalHandle): Script {
    const { target, speed = 0, time_allowance: allowance } = args;
    const [timeout, collision] = action === this.named('backup') ? [711, 714] : [721, 723];
    const meters = target!.x;
    if (!(meters > 0 && speed > 0 && allowance!.sec > 0)) throw new Error('the goal goes nowhere');
    // The collision check includes the pose that the robot starts from.
    const collides =
      this.obstacle === 'behind' || (this.obstacle === 'dock' && this.where === 'docked');
    if (args.disable_collision_checks) this.uncheckedMeters += meters;
    else if (collides) return collision;
    const forMs = (meters / speed) * 1000;
    if (meters >= 0.5) return yield* this.moveOut(forMs, allowance!.sec * 1000, timeout);
    yield ['backward', forMs];
    if (this.where === 'docked') this.setWhere('half');
    return 0;
  }

  private *moveOut(forMs: number, allowedMs: number, timeoutCode: number): Script {
    const { isStuck } = this;
    if (!isStuck && this.where === 'docked') this.setWhere('half');
    if (isStuck || allowedMs < forMs) {
      yield ['backward', allowedMs];
      return timeoutCode;
    }
    yield ['backward', forMs];
    this.setWhere('away');
    return 0;
  }

  private *navigate({ args, feedback }: GoalHandle): Script {
    const { position: target, orientation } = args.pose!.pose;
    const step = (NAVIGATION_METERS_PER_SECOND * FEEDBACK_EVERY_MS) / 1000;
    for (;;) {
      const { x, y } = this.position;
      feedback({ current_pose: { header: { frame_id: 'map' }, pose: { position: { x, y } } } });
      const left = Math.hypot(target.x - x, target.y - y);
      if (left < 0.001) {
        this.yaw = 2 * Math.atan2(orientation.z, orientation.w);
        this.navigated();
        return 0;
      }
      yield ['forward', FEEDBACK_EVERY_MS];
      if (this.isBlocked) continue;
      // NO_VALID_PATH of the planner server.
      if (!this.hasPath) return 208;
      // FAILED_TO_MAKE_PROGRESS of the controller server.
      if (!this.canMove) return 105;
      const share = Math.min(1, step / left);
      this.position = { x: x + (target.x - x) * share, y: y + (target.y - y) * share };
      this.navigated();
    }
  }

  protected setWhere(where: Nav2Robot['where']): void {
    this.flow();
    this.where = where;
  }

  private flow(): void {
    const nowMs = this.options.clock.nowMs();
    const rate = PERCENT_PER_MS[this.isCharging ? 'charging' : 'working'];
    this.percent = Math.min(100, Math.max(0, this.percent + rate * (nowMs - this.sinceMs)));
    this.sinceMs = nowMs;
  }

  protected get isCharging(): boolean {
    return this.where === 'docked' && this.hasPower;
  }

  private publishBattery(): void {
    this.flow();
    const { clock, whole = 1 } = this.options;
    const msg = this.batteryFields && this.batteryMessage((this.percent / 100) * whole);
    if (
      msg === null ||
      this.bridge.publish(this.named('battery_state'), { ...msg, ...this.batteryFields })
    )
      this.batteryTimer.set(clock.nowMs() + this.batteryEveryMs);
  }
}

function usesDockingServer({ goal }: Run): boolean {
  return goal.action.endsWith('dock_robot');
}
