/** Signs a tool's commands to members, and matches their replies. */

import { randomUUID } from 'node:crypto';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../firmware/index.ts';
import type { ClusterLink } from '../../firmware/mqtt/index.ts';
import { commandSigner } from '../../firmware/telemetry/index.ts';
import { Commander } from '../../monitor/server/commander.ts';

/** The caller passes the messages of the link to `take`. */
export function newCommander(
  zones: readonly SwarmConfig[],
  replyWithinMs: number,
  warn: (text: string) => void,
  link: () => Pick<ClusterLink, 'publish'>,
): Commander {
  const clock = monotonicClock();
  return new Commander({
    swarm: zones[0]!.swarm,
    replyWithinMs,
    signer: commandSigner(zones, warn),
    // `shutdown` asks all zones at once, and limits the commands for each.
    maxPending: Number.POSITIVE_INFINITY,
    ports: {
      after(delayMs, act) {
        // Not setTimeout, which fires immediately for more than 24 days.
        const timer = clockTimer(clock, act);
        timer.set(clock.nowMs() + delayMs);
        return () => timer.set(null);
      },
      newTransaction: randomUUID,
    },
    publish: (topic, payload) => link().publish(Buffer.from(topic), Buffer.from(payload), false),
  });
}
