/** Which docking interface the robot offers, and whether its docking and navigation work right now. */

import type { Alarm } from '../../src/protocol/index.ts';
import { withCode } from '../../src/roles/index.ts';
import type { Clock } from '../../src/runtime/ports.ts';
import { fullName, type Ros2Board } from './board.ts';
import {
  CREATE3,
  type DockingInterface,
  NAV2,
  NO_INTERFACE,
  OPENNAV,
} from './docking-interfaces.ts';
import { dockingTrial, navigationTrial } from './nav2.ts';
import type { Goal, Rosbridge } from './rosbridge.ts';
import { ServerWatch } from './server-watch.ts';

/** A base publishes its dock status every second. */
const BASE_SILENT_MS = 15_000;
/** A TurtleBot 4 stops its lidar on the dock, and Nav2 cannot become active without a scan. */
const START_LIDAR = { service: 'start_motor', retryMs: 4000, repeatMs: 300_000 } as const;

const NO_BASE =
  'the base has stopped publishing dock_status: check that it is running, or restart turtlebot4.service';
const NO_POSES =
  'the base finds its dock only from nearby: add dockPoses with roost bench --record, or start the docking server';
const NO_NAVIGATION = {
  available: null,
  missing:
    'Nav2 is not running, so the robot stays where it is: start Nav2. If it is running, check namespace, and start rosbridge with ROS_SUPER_CLIENT=True',
  inactive:
    'Nav2 is not active, so the robot stays where it is: set its initial pose, or restart Nav2. A docked TurtleBot 4 needs its lidar for that, which Roost starts if rosbridge has ROS_SUPER_CLIENT=True and allows the service start_motor',
} as const;

export class Servers {
  private serverInterface = NAV2;
  /** Null unless the robot has a base that docks. */
  private baseSilentAtMs: number | null = null;
  private mustReviewListing = false;
  /** From when a robot that needs its lidar asks for it again. */
  private lidarAtMs = 0;
  private readonly navigation: ServerWatch;
  private readonly dockingServer: ServerWatch;
  private readonly board: Ros2Board;
  private readonly bridge: Rosbridge;
  private readonly clock: Clock;

  constructor(board: Ros2Board, bridge: Rosbridge, clock: Clock, onChange: () => void) {
    this.board = board;
    this.bridge = bridge;
    this.clock = clock;
    const named = (goal: Goal): Goal => ({ ...goal, action: fullName(board, goal.action) });
    const navigator = {
      node: fullName(board, 'bt_navigator'),
      trialGoal: () => named(navigationTrial()),
    };
    const dockingServer = {
      node: fullName(board, 'docking_server'),
      trialGoal: () => named(dockingTrial(this.serverInterface)),
      noteUnknownType: () => this.noteUnknownType(),
    };
    this.navigation = new ServerWatch(navigator, bridge, clock, onChange);
    this.dockingServer = new ServerWatch(dockingServer, bridge, clock, onChange);
  }

  get docking(): DockingInterface {
    const usesServer = this.wantsServer && this.dockingServer.isAvailable;
    return usesServer || this.baseSilentAtMs === null ? this.serverInterface : CREATE3;
  }

  /** A TurtleBot 4 on Jazzy also runs a docking server, which counts only if the settings use it. */
  private get wantsServer(): boolean {
    const { dockPoses, docks, dockType } = this.board;
    if (this.baseSilentAtMs === null) return true;
    return !dockPoses || dockType !== undefined || Object.keys(docks).length > 0;
  }

  get canDock(): boolean {
    return this.docking === CREATE3 ? this.isBaseHeard : this.dockingServer.isAvailable;
  }

  get isBaseHeard(): boolean {
    return this.baseSilentAtMs !== null && this.clock.nowMs() < this.baseSilentAtMs;
  }

  get canNavigate(): boolean {
    return this.navigation.isAvailable;
  }

  /** Without a waiting pose, a docking server leaves the robot where it can dock it again. */
  get needsNavigation(): boolean {
    return this.docking === CREATE3 || this.board.waitingPose !== undefined;
  }

  /** Why the robot could not return to a dock; null if it could. */
  get outage(): Alarm | null {
    if (!this.canDock)
      return withCode('docking-unavailable', this.docking === CREATE3 ? NO_BASE : NO_INTERFACE);
    if (this.docking === CREATE3 && !this.board.dockPoses)
      return withCode('docking-unavailable', NO_POSES);
    if (!this.needsNavigation) return null;
    return withCode('navigation-unavailable', NO_NAVIGATION[this.navigation.status]);
  }

  get isChecking(): boolean {
    return this.mustReviewListing || this.navigation.isChecking || this.dockingServer.isChecking;
  }

  /** When `advance` is due without new input. */
  get dueTimesMs(): (number | null)[] {
    const { baseSilentAtMs, isBaseHeard, navigation, dockingServer } = this;
    return [navigation.dueAtMs, dockingServer.dueAtMs, isBaseHeard ? baseSilentAtMs : null];
  }

  noteDockStatus(): void {
    this.baseSilentAtMs = this.clock.nowMs() + BASE_SILENT_MS;
  }

  /** rosbridge does not know the docking server's types. Returns whether others remain to be tried. */
  noteUnknownType(): boolean {
    this.serverInterface = this.serverInterface === NAV2 ? OPENNAV : NAV2;
    return this.serverInterface === OPENNAV;
  }

  /** Every move begins with a cancellation, whose answer shows whether rosbridge finds the server. */
  noteCancellation(): void {
    this.mustReviewListing = true;
  }

  checkNavigation(): void {
    this.navigation.check();
  }

  checkDockingServer(): void {
    if (this.wantsServer) this.dockingServer.check();
  }

  connect(): void {
    if (this.baseSilentAtMs !== null) this.noteDockStatus();
  }

  disconnect(): void {
    this.navigation.disconnect();
    this.dockingServer.disconnect();
  }

  /** `isInformed`: a base would have been heard by now. `contact` is its dock sensor. */
  advance({ isInformed, contact }: { isInformed: boolean; contact: boolean | null }): void {
    const { bridge, board, navigation, dockingServer } = this;
    if (this.mustReviewListing && bridge.isReady && isInformed) {
      this.mustReviewListing = false;
      const isUnlisted = bridge.missesOf(fullName(board, NAV2.undock.action));
      if (isUnlisted || !dockingServer.isAvailable) this.checkDockingServer();
      if (!navigation.isAvailable) navigation.check();
    }
    if (!this.wantsServer) dockingServer.dismiss();
    for (const watch of [navigation, dockingServer]) watch.advance();
    if (navigation.status === 'inactive' && contact) this.startLidar();
    else this.lidarAtMs = 0;
  }

  /** The lidar's node may start after Nav2, and the power saver may stop it again. */
  private startLidar(): void {
    const nowMs = this.clock.nowMs();
    if (nowMs < this.lidarAtMs) return;
    this.lidarAtMs = nowMs + START_LIDAR.retryMs;
    this.bridge.call(fullName(this.board, START_LIDAR.service), {}, (answer) => {
      if (typeof answer === 'object') this.lidarAtMs = nowMs + START_LIDAR.repeatMs;
    });
  }
}
