/** How long a command's sender waits for the member's reply. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { gatewayTimes } from '../../firmware/telemetry/index.ts';
import { isJoint, memberCount } from '../../src/protocol/index.ts';

export const REPLY_WITHIN_MS = 5000;
/** Over a slow radio, a command and its reply take many turns. */
const SERIAL_REPLY_WITHIN_MS = 30_000;
/** The hub's wait for a robot to confirm a hold (src/protocol/mandate.ts), and a margin. */
const RECALL_MS = 2500;
const RECALL_ROUNDS = 5;

export function defaultReplyTimeout(zones: readonly SwarmConfig[]): number {
  return Math.max(REPLY_WITHIN_MS, ...zones.map(gatewayMs), ...zones.map(recallMs));
}

/** The gateway replies itself once it has given up. */
function gatewayMs(config: SwarmConfig): number {
  const times = gatewayTimes(config);
  return times ? Math.max(SERIAL_REPLY_WITHIN_MS, times.commandWithinMs + REPLY_WITHIN_MS) : 0;
}

function recallMs({ roster, timing }: SwarmConfig): number {
  if (!roster.pads.some(isJoint)) return 0;
  const roundMs = timing.beatMs + 2 * memberCount(roster) * (timing.staggerMs || timing.slotMs / 2);
  return RECALL_MS + RECALL_ROUNDS * roundMs;
}
