/** The swarm file's settings for a robot that Nav2 drives. */

/** The default of `leaveMs`. Nav2 drives slowly, and a waiting pose adds a turn and a drive. */
export function defaultRos2LeaveMs(hasWaitingPose: boolean): number {
  return hasWaitingPose ? 20_000 : 10_000;
}

/** A robot this far from the staging pose no longer blocks it. */
export const CLEARANCE_METERS = 1;

/** In meters and radians, in the frame `map`. */
export interface Pose {
  readonly x: number;
  readonly y: number;
  readonly yaw: number;
}

export interface Ros2Board {
  /** The rosbridge URL: ws: or wss:. */
  readonly url: string;
  /** The prefix of Nav2's actions and of topics: empty, or like `/r3`. */
  readonly namespace: string;
  /** The topic of the robot's battery. */
  readonly battery: string;
  /** The name of a pad's dock in Nav2's database, where it differs from the pad's id. */
  readonly docks: Readonly<Record<string, string>>;
  /** By pad, for docks that are not in Nav2's database. */
  readonly dockPoses?: Readonly<Record<string, Pose>>;
  /** The dock plugin, if the docking server has several. */
  readonly dockType?: string;
  /** Where the robot goes after it leaves a pad. */
  readonly waitingPose?: Pose;
  /** Whether charging proves that the robot is on a pad. By default, only at one of `dockPoses`. */
  readonly detectDocking?: boolean | undefined;
  /** The robot docks in reverse. */
  readonly backwards: boolean;
  /** The longest time from the dock until the robot is clear of it. */
  readonly leaveMs: number;
}

/** Resolves a relative name in the robot's namespace. */
export function fullName({ namespace }: Ros2Board, name: string): string {
  return name.startsWith('/') ? name : `${namespace}/${name}`;
}
