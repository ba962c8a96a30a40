/**
 * Encodes the view for `hub/state`, within a size that brokers and bridges accept. In a large
 * swarm, healthy working robots are omitted first, then all robots, then the pads. /api/state always
 * has all of them.
 */

import type { RobotView, SwarmView } from '../view/view.ts';

export const MAX_STATE_BYTES = 256 * 1024;

/** No encoded robot or pad is smaller, so a selection that cannot fit is skipped without encoding. */
const MIN_MEMBER_BYTES = 450;

/** Null if the view is too large even without any members. */
export function boundedState(view: SwarmView, maxBytes = MAX_STATE_BYTES): Uint8Array | null {
  const robots = Object.values(view.robots);
  const busy = robots.filter((robot) => !isIdleAndHealthy(robot));
  const pads = Object.keys(view.pads).length;
  for (const kept of [robots, busy, []]) {
    if ((kept.length + pads) * MIN_MEMBER_BYTES > maxBytes) continue;
    const bytes = encoded(view, kept, robots.length - kept.length);
    if (bytes.length <= maxBytes) return bytes;
  }
  const bytes = encoded({ ...view, pads: {} }, [], robots.length, pads);
  return bytes.length <= maxBytes ? bytes : null;
}

function encoded(
  view: SwarmView,
  robots: readonly RobotView[],
  robotsLeftOut: number,
  padsLeftOut = 0,
): Buffer {
  const kept = Object.fromEntries(robots.map((robot) => [robot.id, robot]));
  const leftOut = { robotsLeftOut, ...(padsLeftOut > 0 && { padsLeftOut }) };
  return Buffer.from(JSON.stringify({ ...view, robots: kept, ...leftOut }));
}

function isIdleAndHealthy(robot: RobotView): boolean {
  const { phase, online, fault, alarm, held, stale, pad, wait } = robot;
  const isHealthy = online === true && fault === null && alarm === null && !held && !stale;
  return isHealthy && phase === 'working' && pad === null && wait === null;
}
