/**
 * Measures the pose of a dock or a waiting pose. A TurtleBot 4 has no pose on its dock, where its
 * lidar is off, so it is located on the way in.
 */

import type { Pose } from '../../../hardware/ros2/board.ts';
import { DockSearch } from '../../../hardware/ros2/dock-search.ts';
import { BASE_CANNOT_UNDOCK, metersBetween } from '../../../hardware/ros2/nav2.ts';
import { compose, rounded, type Sample } from './pose-tracker.ts';
import { RecordingError, type RobotLink } from './robot-link.ts';

export type Place = 'inside' | 'perhaps' | 'staging';

interface Recording {
  readonly link: RobotLink;
  /** The pose in the swarm file. */
  readonly configured: Pose | undefined;
  /** The owner vouches that a robot without a dock sensor is docked. */
  readonly isSure: boolean;
  /** Saves where the robot is, for its member. */
  remember(place: Place): Promise<void>;
  /** Resolves when the robot may use the dock. */
  takeTurn?(): Promise<void>;
  say(text: string): void;
}

const CAVEATS = {
  odometry: null,
  localization: null,
  geometry:
    'no usable odom arrived, so the pose assumes that the base reverses 0.4 m, and may be off by 0.1 m and 0.2 rad',
  latched:
    'AMCL did not answer request_nomotion_update, so the pose may be off by 0.25 m and 0.2 rad; start rosbridge with ROS_SUPER_CLIENT=True, and allow that service',
  guess:
    'amcl_pose has no orientation, so the heading is a guess, and the position of a dock depends on it; check the pose on your map',
} as const;

interface Estimate {
  readonly pose: Pose;
  readonly method: keyof typeof CAVEATS;
}

export interface Measurement extends Estimate {
  readonly warnings: readonly string[];
}

/** A Create 3 reverses this far, and then turns around. */
const UNDOCK_METERS = 0.4;
/** Two positions that are closer give no useful heading. */
const BASELINE_METERS = 0.15;
/** A base finds its dock from this far off. */
const MAX_SPREAD_METERS = 0.3;
const LIDAR_START_MS = 10_000;
const ODOMETRY_LAG_MS = 500;
const BATTERY_MS = 5000;
const SEES_NO_DOCK =
  'the base does not see a dock: check that the dock has power, and put the robot on it or 0.5 m in front of it';

/** Throws RecordingError. */
export async function measureDock(recording: Recording): Promise<Measurement> {
  const { link } = recording;
  await link.connect();
  return assess(link, await (link.status === null ? readDocked : driveBase)(recording));
}

/** Throws RecordingError. */
export async function measureWaitingPose(recording: Recording): Promise<Measurement> {
  const { link } = recording;
  await link.connect();
  if (link.status?.isDocked)
    throw new RecordingError('the robot is docked: drive it to where it should wait');
  return assess(link, await readStanding(recording));
}

function assess({ tracker }: RobotLink, { pose, method }: Estimate): Measurement {
  const { spreadMeters } = tracker.lastFix()!;
  const uncertain = `the localization is uncertain by ${spreadMeters.toFixed(1)} m; drive the robot around, and record again`;
  const warnings = [CAVEATS[method], spreadMeters > MAX_SPREAD_METERS ? uncertain : null];
  return { pose: rounded(pose), method, warnings: warnings.filter((text) => text !== null) };
}

async function readStanding({ link, configured }: Recording): Promise<Estimate> {
  const isFresh = await link.refreshFix();
  const fix = link.tracker.lastFix();
  if (fix === null) throw notLocalized(link);
  const { x, y, yaw } = fix;
  if (yaw === null) return { pose: { x, y, yaw: configured?.yaw ?? 0 }, method: 'guess' };
  return { pose: { x, y, yaw }, method: isFresh ? 'localization' : 'latched' };
}

/** A docking server cannot dock without the pose, so the owner drives the robot in. */
async function readDocked(recording: Recording): Promise<Estimate> {
  const { link, isSure } = recording;
  const { pose, method } = await readStanding(recording);
  if (!isSure && !(await link.until(BATTERY_MS, () => link.isCharging === true)))
    throw new RecordingError(
      `the robot reports neither charging nor ${link.named('dock_status')}: drive it onto the dock, or add --docked with its ID if it is there. On a TurtleBot 4, check that the base is running`,
    );
  await recording.remember('inside');
  // The robot stays docked, so the swarm must know that before the bench exits.
  await recording.takeTurn?.();
  // Nav2's dock pose points into the dock, whichever way the robot faces.
  const isReversed = link.board.backwards && method !== 'guess';
  return { pose: { ...pose, yaw: pose.yaw + (isReversed ? Math.PI : 0) }, method };
}

async function driveBase(recording: Recording): Promise<Estimate> {
  const { link, configured } = recording;
  const { tracker } = link;
  if (link.status?.isDocked) await recording.remember('inside');
  await link.requireNavigation();
  await link.cancelOtherGoals();
  await recording.takeTurn?.();
  const startMs = link.nowMs;
  if (!link.status?.isDocked) {
    if (!(await findDock(link))) throw new RecordingError(SEES_NO_DOCK);
    const pose = tracker.poseAfterMotion(startMs, await dock(recording));
    if (pose !== null) return { pose, method: 'odometry' };
  }
  const outside = await undock(recording);
  if (!(await findDock(link))) {
    // The republisher may not offer the base's rotation.
    if (outside !== null)
      await link.drive('to-staging-pose', byGeometry(outside, null, configured).pose);
    if (!(await link.reports(({ seesDock }) => seesDock)))
      throw outside === null ? notLocalized(link) : new RecordingError(SEES_NO_DOCK);
  }
  const before = tracker.lastFix(startMs);
  const pose = tracker.poseAfterMotion(startMs, await dock(recording));
  if (pose !== null) return { pose, method: 'odometry' };
  if (outside === null) throw notLocalized(link);
  return byGeometry(outside, headingOf(before!, tracker.lastFix()!), configured);
}

/** `outside` is where the undocking ended. `inward` is the heading on the way back, if known. */
function byGeometry(
  outside: Sample,
  inward: number | null,
  configured: Pose | undefined,
): Estimate {
  const yaw = inward ?? (outside.yaw === null ? null : outside.yaw + Math.PI);
  const origin = { ...outside, yaw: yaw ?? configured?.yaw ?? 0 };
  const pose = compose(origin, { x: UNDOCK_METERS, y: 0, yaw: 0 });
  return { pose, method: yaw === null ? 'guess' : 'geometry' };
}

function headingOf(from: Sample, to: Sample): number | null {
  if (metersBetween(from, to) < BASELINE_METERS) return null;
  return to.yaw ?? Math.atan2(to.y - from.y, to.x - from.x);
}

/** Returns the pose in front of the dock, or null without localization. */
async function undock({ link, remember, say }: Recording): Promise<Sample | null> {
  say('undocking, because the lidar is off on the dock');
  await remember('perhaps');
  const startMs = link.nowMs;
  const isDone = await link.drive('undock');
  if (!(await link.reports(({ isDocked }) => !isDocked)) || !isDone) {
    if (link.status?.isDocked) await remember('inside');
    throw new RecordingError(BASE_CANNOT_UNDOCK);
  }
  await remember('staging');
  if (await link.until(LIDAR_START_MS, () => link.tracker.lastFix(startMs) !== null))
    await link.refreshFix();
  return link.tracker.lastFix(startMs);
}

/** Turns on the spot until the base sees its dock. */
async function findDock(link: RobotLink): Promise<boolean> {
  const search = new DockSearch();
  for (;;) {
    const step = search.advance(link.status?.seesDock ?? false, link.nowMs);
    if (step === 'look') await link.reports(({ seesDock }) => seesDock);
    else if (step !== 'turn' || !(await link.drive('turn'))) return step === 'dock';
  }
}

/** Returns the time at which the robot came to rest. */
async function dock({ link, remember, takeTurn, say }: Recording): Promise<number> {
  await takeTurn?.();
  say('docking');
  await remember('perhaps');
  await link.drive('dock');
  const endMs = link.nowMs;
  if (!(await link.reports(({ isDocked }) => isDocked)))
    throw new RecordingError(
      'the base could not dock: check that the dock has power, and that the way is clear',
    );
  await remember('inside');
  await link.until(ODOMETRY_LAG_MS, () => false);
  return endMs;
}

function notLocalized(link: RobotLink): RecordingError {
  return new RecordingError(
    `no pose is arriving on ${link.named('amcl_pose')}: start Nav2's localization (not SLAM), set the initial pose, and check namespace`,
  );
}
