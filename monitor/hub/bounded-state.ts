/**
 * Encodes the view for `hub/state`, within a size that brokers and bridges accept. In a large
 * swarm, healthy working robots are omitted and counted. /api/state always has all of them.
 */

import type { RobotView, SwarmView } from '../view/view.ts';

export const MAX_STATE_BYTES = 256 * 1024;

/** Null if the view is too large even without any robots. */
export function boundedState(view: SwarmView, maxBytes = MAX_STATE_BYTES): Uint8Array | null {
  const robots = Object.values(view.robots);
  // A robot takes a few hundred bytes. Skip encoding a swarm that cannot fit.
  const mayFit = robots.length * 200 <= maxBytes;
  const all = mayFit ? encoded(view, robots, 0) : null;
  if (all !== null && all.length <= maxBytes) return all;
  const busy = robots.filter((robot) => !isIdleAndHealthy(robot));
  const bytes = encoded(view, busy, robots.length - busy.length);
  if (bytes.length <= maxBytes) return bytes;
  const minimal = encoded(view, [], robots.length);
  return minimal.length <= maxBytes ? minimal : null;
}

function encoded(view: SwarmView, robots: readonly RobotView[], leftOut: number): Buffer {
  const kept = Object.fromEntries(robots.map((robot) => [robot.id, robot]));
  return Buffer.from(JSON.stringify({ ...view, robots: kept, robotsLeftOut: leftOut }));
}

function isIdleAndHealthy({
  phase,
  online,
  fault,
  alarm,
  held,
  stale,
  pad,
  wait,
}: RobotView): boolean {
  const isHealthy = online === true && fault === null && alarm === null && !held && !stale;
  return isHealthy && phase === 'working' && pad === null && wait === null;
}
