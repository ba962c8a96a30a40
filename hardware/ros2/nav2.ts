/** The goals that Roost sends to Nav2 and the base, and what their feedback and results mean. */

import type { Pose, Ros2Board } from './board.ts';
import { type DockingInterface, NO_INTERFACE, ROTATE } from './docking-interfaces.ts';
import { CANCELED, type Goal, type GoalEnd, SUCCEEDED } from './rosbridge.ts';

/**
 * `turn`: a quarter turn of a base that looks for its dock. `nudge`: the first centimeters out of a
 * dock, without collision checks.
 */
export type Drive =
  'to-staging-pose' | 'turn' | 'dock' | 'undock' | 'back-out' | 'nudge' | 'to-waiting-pose';

export interface Failure {
  readonly message: string;
  /** Nav2's error code: 0 for a cancelled or preempted goal, null if Nav2 did not take the goal. */
  readonly code: number | null;
}

/** `idle`: Nav2 does not consider the robot docked, and has not moved it. */
export type Outcome = 'done' | 'idle' | Failure;

/** How far a docking has come: on the way to the staging pose, at that pose, or past it. */
export type DockingStage = 'navigating' | 'staging' | 'entering';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export const NAVIGATE_ACTION = 'navigate_to_pose';
/** Lists the navigation goals of every client. */
export const NAVIGATION_STATUS = {
  topic: `${NAVIGATE_ACTION}/_action/status`,
  type: 'action_msgs/msg/GoalStatusArray',
} as const;
const MAP_FRAME = 'map';
/** Nav2's default. The role's approach deadline normally ends a docking much earlier. */
export const MAX_STAGING_MS = 1_000_000;
/** Nav2's default. An undocking that is aborted at `leaveMs` would leave the robot in the dock. */
const MIN_UNDOCKING_MS = 30_000;

/** Values of `state` in DockRobot's feedback. */
const INITIAL_PERCEPTION = 2;
const CONTROLLING = 3;
const DOCK_NOT_VALID = 902;
const FAILED_TO_STAGE = 903;
/** Nav2's default distance from a dock to its staging pose. */
const BACK_OUT = { meters: 0.7, speed: 0.15 } as const;
const NUDGE = { meters: 0.1, speed: 0.05 } as const;
const QUARTER_TURN = { angle: Math.PI / 2, max_rotation_speed: 0.8 } as const;
/** No behavior tree or dock plugin has this name. It appears in Nav2's log. */
const TRIAL_NAME = 'roost-availability-check';
/** Nav2 1.5 gives a running goal the pose of the trial, which must then fail instead of driving. */
const OFF_THE_MAP = { x: 1e6, y: 1e6, yaw: 0 } as const;

/** BackUp and DriveOnHeading use different codes for the same errors. */
const COLLISION_CODES: readonly unknown[] = [714, 723];
const TIMED_OUT = 'undocking timed out: check whether the robot is stuck';
const COLLISION =
  "Nav2's costmap shows an obstacle, which can be the dock itself: clear the way, or move the robot off the dock by hand";

const FAILURES: Readonly<Record<number, string>> = {
  711: TIMED_OUT,
  714: COLLISION,
  721: TIMED_OUT,
  723: COLLISION,
  901: "Nav2 has no dock with this name: add it to the docking server's docks, or set docks or dockPoses",
  902: 'Nav2 has no plugin for this dock: check dockType and the dock_plugins of the docking server',
  903: 'the robot cannot reach the staging pose in front of the dock: check its path and its localization',
  904: 'the robot cannot detect the dock: check its camera or scanner, and the markers on the dock',
  905: 'the robot cannot drive between the staging pose and the dock: check for obstacles and slipping wheels',
  906: "Nav2 detects no charging at the dock: check the contacts and the pad's power. For a weak or slow charger, adjust the docking server's charging_threshold and wait_charge_timeout",
};

export const BASE_CANNOT_DOCK =
  'the base could not dock: check that the base is running, that the dock has power, and that dockPoses has the pose of the docked robot';
export const BASE_SEES_NO_DOCK =
  'the base does not see its dock: check that the dock has power, and that dockPoses has the pose of the docked robot';
export const BASE_CANNOT_UNDOCK =
  'the base could not undock: check that it is running and not stuck';

/** The actions that Roost may use on this robot, besides docking and undocking. */
export function drivingActionsOf(board: Ros2Board): string[] {
  return [straightAction(board).action, NAVIGATE_ACTION, ROTATE.action];
}

/** The time after which Nav2 aborts an undocking. */
export function undockingTimeoutMs(board: Ros2Board): number {
  return Math.max(MIN_UNDOCKING_MS, board.leaveMs);
}

/** `pad` is the id of the pad to dock at or to leave. */
export function goalOf(
  drive: Drive,
  docking: DockingInterface,
  board: Ros2Board,
  pad: string,
): Goal | Failure {
  if (drive === 'to-waiting-pose') return navigateTo(board.waitingPose!);
  if (drive === 'turn') return { ...ROTATE, args: QUARTER_TURN };
  const { stagingMeters } = docking;
  if (stagingMeters === undefined) return serverGoal(drive, docking, board, pad);
  if (drive === 'dock' || drive === 'undock') return { ...docking[drive], args: {} };
  const pose = board.dockPoses?.[pad];
  if (pose === undefined) {
    const message = `${docking.name} finds its dock only from nearby: add the pose of ${pad} to dockPoses`;
    return { message, code: null };
  }
  // The base also navigates out of a dock: it limits reversing, and may already have turned around.
  return navigateTo({
    x: pose.x - stagingMeters * Math.cos(pose.yaw),
    y: pose.y - stagingMeters * Math.sin(pose.yaw),
    yaw: drive === 'to-staging-pose' ? pose.yaw : pose.yaw + Math.PI,
  });
}

/** Nav2 aborts a goal with an unknown behavior tree, and does not let it replace a running one. */
export function navigationTrial(): Goal {
  const goal = navigateTo(OFF_THE_MAP);
  return { ...goal, args: { ...goal.args, behavior_tree: `/${TRIAL_NAME}.xml` } };
}

/** A docking server aborts a goal with an unknown dock plugin. */
export function dockingTrial({ undock }: DockingInterface): Goal {
  return { ...undock, args: { dock_type: TRIAL_NAME } };
}

function serverGoal(drive: Drive, docking: DockingInterface, board: Ros2Board, pad: string): Goal {
  const dockType = board.dockType === undefined ? {} : { dock_type: board.dockType };
  const seconds = Math.ceil(undockingTimeoutMs(board) / 1000);
  switch (drive) {
    case 'dock': {
      const pose = board.dockPoses?.[pad];
      const dock =
        pose === undefined
          ? { use_dock_id: true, dock_id: board.docks[pad] ?? pad }
          : { use_dock_id: false, dock_pose: poseStamped(pose), ...dockType };
      return {
        ...docking.dock,
        args: { ...dock, navigate_to_staging_pose: true, max_staging_time: MAX_STAGING_MS / 1000 },
      };
    }
    case 'undock':
      return {
        ...docking.undock,
        args: { ...dockType, max_undocking_time: seconds },
      };
    default: {
      const { meters, speed } = drive === 'nudge' ? NUDGE : BACK_OUT;
      const args = {
        target: { x: meters, y: 0, z: 0 },
        speed,
        time_allowance: { sec: seconds, nanosec: 0 },
        // Jazzy does not have this field, and rosbridge then refuses the whole goal.
        ...(drive === 'nudge' && { disable_collision_checks: true }),
      };
      return { ...straightAction(board), args };
    }
  }
}

function navigateTo(pose: Pose): Goal {
  return {
    action: NAVIGATE_ACTION,
    type: 'nav2_msgs/action/NavigateToPose',
    args: { pose: poseStamped(pose) },
  };
}

function straightAction({ backwards }: Ros2Board): Omit<Goal, 'args'> {
  return backwards
    ? { action: 'drive_on_heading', type: 'nav2_msgs/action/DriveOnHeading' }
    : { action: 'backup', type: 'nav2_msgs/action/BackUp' };
}

function poseStamped({ x, y, yaw }: Pose): object {
  const orientation = { x: 0, y: 0, z: Math.sin(yaw / 2), w: Math.cos(yaw / 2) };
  return { header: { frame_id: MAP_FRAME }, pose: { position: { x, y, z: 0 }, orientation } };
}

/** Reads the feedback of DockRobot. */
export function dockingStageOf(feedback: unknown): DockingStage {
  const { state } = Object(feedback);
  if (state >= CONTROLLING) return 'entering';
  return state === INITIAL_PERCEPTION ? 'staging' : 'navigating';
}

/** The ids of the goals in a GoalStatusArray that have not ended. */
export function activeGoalsOf(message: unknown): string[] {
  const { status_list: goals } = Object(message);
  return (Array.isArray(goals) ? goals : [])
    .filter((goal) => goal?.status > 0 && goal.status < SUCCEEDED)
    .map((goal) => String(goal.goal_info?.goal_id?.uuid));
}

/** The position in a geometry_msgs/msg/PoseStamped or PoseWithCovariance, or null. */
export function positionOf(message: unknown): Point | null {
  const { x, y } = Object(Object(message).pose?.position);
  return Number.isFinite(x) && Number.isFinite(y) ? { x, y } : null;
}

export function metersBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

export function isApproach(drive: Drive): boolean {
  return drive === 'dock' || drive === 'turn' || drive === 'to-staging-pose';
}

export function isCollision({ code }: Failure): boolean {
  return COLLISION_CODES.includes(code);
}

export function outcomeOf(drive: Drive, docking: DockingInterface, end: GoalEnd): Outcome {
  if (drive === 'dock' || drive === 'undock') {
    if ('failure' in end && end.lacks) return { message: NO_INTERFACE, code: null };
    if (docking.stagingMeters !== undefined) return baseOutcome(drive, end);
  }
  const outcome = nav2Outcome(drive, end);
  if (drive === 'turn' && outcome !== 'done') return { message: BASE_SEES_NO_DOCK, code: 0 };
  if (drive !== 'to-staging-pose' || 'failure' in end || outcome === 'done') return outcome;
  return { message: FAILURES[FAILED_TO_STAGE]!, code: FAILED_TO_STAGE };
}

/** A base gives no reason for a rejected or aborted goal. */
function baseOutcome(drive: 'dock' | 'undock', end: GoalEnd): Outcome {
  const message = drive === 'dock' ? BASE_CANNOT_DOCK : BASE_CANNOT_UNDOCK;
  if ('failure' in end) return { message, code: null };
  const isUnchanged = Object(end.values).is_docked === (drive === 'undock');
  return end.status === SUCCEEDED && !isUnchanged ? 'done' : { message, code: 0 };
}

function nav2Outcome(drive: Drive, end: GoalEnd): Outcome {
  if ('failure' in end) return { message: end.failure, code: null };
  if (end.status === SUCCEEDED) return 'done';
  const { success, error_code: given, error_msg: text } = Object(end.values);
  const code = typeof given === 'number' ? given : 0;
  if (drive === 'undock' && end.status !== CANCELED) {
    // Outside a dock, the server aborts with a default result, which says success.
    if (code === 0 && success !== false) return 'idle';
    // With several plugins, the server knows a dock's type only from its own last docking.
    if (code === DOCK_NOT_VALID) return 'idle';
  }
  // A docking that is cancelled during staging carries the error code 903.
  if (end.status === CANCELED || code === 0)
    return {
      message: 'Nav2 aborted the goal, or another client canceled or replaced it',
      code: 0,
    };
  return {
    message: `${FAILURES[code] ?? (text || 'Nav2 aborted the goal')} (error ${code})`,
    code,
  };
}
