/**
 * Follows a robot's pose on the map. AMCL publishes only after 0.25 m or 0.2 rad of motion, and not
 * without the lidar, so odometry supplies the motion since its last message.
 */

import type { Pose } from '../../../hardware/ros2/board.ts';
import { type Point, positionOf } from '../../../hardware/ros2/nav2.ts';

export interface Sample extends Point {
  /** Null if the message has no orientation. */
  readonly yaw: number | null;
  /** The standard deviation of the position. */
  readonly spreadMeters: number;
  /** By the robot's clock; null if the message has no stamp. */
  readonly stampMs: number | null;
  readonly heardAtMs: number;
}

/** A base publishes its odometry every 50 ms. */
const MAX_SKEW_MS = 100;

export class PoseTracker {
  private readonly fixes: Sample[] = [];
  private readonly odometry: Sample[] = [];

  hearFix(message: unknown, nowMs: number): void {
    this.fixes.push(...samplesOf(message, nowMs));
  }

  hearOdometry(message: unknown, nowMs: number): void {
    this.odometry.push(...samplesOf(message, nowMs));
  }

  /** AMCL's latest pose. Its first one may be a latched message of any age. */
  lastFix(afterMs = Number.NEGATIVE_INFINITY): Sample | null {
    return this.fixes.findLast(({ heardAtMs }) => heardAtMs > afterMs) ?? null;
  }

  /** The pose of a robot that moved between these times. Null without matching odometry. */
  poseAfterMotion(startMs: number, endMs: number): Pose | null {
    const now = this.odometry.at(-1);
    if (now === undefined || now.yaw === null || now.heardAtMs < endMs) return null;
    for (const fix of this.fixes.toReversed()) {
      if (fix.heardAtMs <= startMs) break;
      const then = this.odometry.reduce((a, b) => (skewMs(a, fix) < skewMs(b, fix) ? a : b));
      if (fix.yaw === null || then.yaw === null || skewMs(then, fix) > MAX_SKEW_MS) continue;
      const origin = { x: fix.x, y: fix.y, yaw: fix.yaw - then.yaw };
      return compose(origin, { x: now.x - then.x, y: now.y - then.y, yaw: now.yaw });
    }
    return null;
  }
}

/** Converts a pose that is relative to `origin`. */
export function compose(origin: Pose, { x, y, yaw }: Pose): Pose {
  const [cos, sin] = [Math.cos(origin.yaw), Math.sin(origin.yaw)];
  return {
    x: origin.x + x * cos - y * sin,
    y: origin.y + x * sin + y * cos,
    yaw: origin.yaw + yaw,
  };
}

/** Rounds to centimeters, with a heading between -3.14 and 3.14. */
export function rounded({ x, y, yaw }: Pose): Pose {
  const round = (value: number): number => Math.round(value * 100) / 100 || 0;
  return { x: round(x), y: round(y), yaw: round(Math.atan2(Math.sin(yaw), Math.cos(yaw))) };
}

/** AMCL's pose arrives later than the odometry of the same moment, so stamps take precedence. */
function skewMs(a: Sample, b: Sample): number {
  const hasStamps = a.stampMs !== null && b.stampMs !== null;
  return Math.abs(hasStamps ? a.stampMs - b.stampMs : a.heardAtMs - b.heardAtMs);
}

/** Reads a PoseWithCovarianceStamped or an Odometry message. Empty if it has no position. */
function samplesOf(message: unknown, heardAtMs: number): Sample[] {
  const { header, pose } = Object(message);
  const position = positionOf(pose);
  if (position === null) return [];
  const { z, w } = Object(pose.pose.orientation);
  const yaw = numberOf(z) || numberOf(w) ? 2 * Math.atan2(numberOf(z), numberOf(w)) : null;
  const { sec, nanosec } = Object(header?.stamp);
  const stampMs = numberOf(sec) * 1000 + numberOf(nanosec) / 1e6 || null;
  const variance = Math.max(0, numberOf(pose.covariance?.[0]), numberOf(pose.covariance?.[7]));
  return [{ ...position, yaw, spreadMeters: Math.sqrt(variance), stampMs, heardAtMs }];
}

function numberOf(value: unknown): number {
  return typeof value === 'number' && Number.isFinite(value) ? value : 0;
}
