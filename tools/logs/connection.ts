/** Asks the swarm's monitors for a logbook, through the broker. */

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { monotonicClock, onFile } from '../../firmware/index.ts';
import { brokerCredentials, MONITOR_USER, openToolLink } from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { ReplyCollector } from '../../monitor/server/logbook-pages.ts';
import {
  type LogbookReply,
  type LogbookRequest,
  logbookReplyTopic,
  logbookRequestTopic,
} from '../../monitor/server/logbook-requests.ts';

export interface LogbookConnection {
  /** Resolves with the reply, or with the reason why there is none. */
  ask(member: string, lengthMs: number): Promise<LogbookReply | string>;
  close(): Promise<void>;
}

/** Also the time in which the replies of several monitors are compared. */
const POLL_MS = 200;
const POLLS_PER_REQUEST = 10;

/** Throws UserError if the swarm has no telemetry. */
export function openLogbookConnection(
  zones: readonly SwarmConfig[],
  { config, timeoutMs }: { readonly config: string; readonly timeoutMs: number },
): LogbookConnection {
  const { swarm } = zones[0]!;
  const client = `c${randomBytes(8).toString('hex')}`;
  let collector = new ReplyCollector();
  const clock = monotonicClock();
  /** Monitors number their entries differently, so the same one is asked for as long as it replies. */
  let hub: string | undefined;
  const link = openToolLink({
    url: telemetryUrls(zones),
    credentials: brokerCredentials(zones[0]!, MONITOR_USER),
    clientName: `roost-${swarm}-logs`,
    topics: [logbookReplyTopic(swarm, client)],
    backlogBytes: 64 * 1024,
    onMessage(_topic, payload) {
      collector.take(payload);
    },
  });
  const send = (request: LogbookRequest): boolean =>
    link.publish(
      Buffer.from(logbookRequestTopic(swarm)),
      Buffer.from(JSON.stringify(request)),
      false,
    );
  const replies = (): LogbookReply[] =>
    collector.replies.filter((reply) => reply.hub === (hub ?? reply.hub));
  return {
    async ask(member, lengthMs) {
      // The start stays fixed, however long connecting and retrying take.
      const fromMs = clock.nowMs() - Math.max(0, lengthMs);
      await link.triedAllNodes();
      collector = new ReplyCollector();
      for (let poll = 0; replies().length === 0 && poll * POLL_MS < timeoutMs; poll += 1) {
        if (link.downReason !== null) return link.downReason;
        if (poll % POLLS_PER_REQUEST === 0)
          send({ client, member, lengthMs: clock.nowMs() - fromMs, hub });
        await waitForPages(collector);
      }
      const start = ({ sinceMs }: LogbookReply): number => sinceMs ?? Number.MAX_SAFE_INTEGER;
      const [longest] = replies().sort((a, b) => start(a) - start(b));
      hub = longest?.hub;
      return (
        longest ??
        `no monitor replied. The logbook needs a running monitor without --history none; to start one, run: roost monitor${onFile(config)}`
      );
    },
    close: () => link.close(),
  };
}

/** Waits for one poll, and then for as long as pages keep arriving. */
async function waitForPages(collector: ReplyCollector): Promise<void> {
  let before: number;
  do {
    before = collector.pendingPages;
    await sleep(POLL_MS);
  } while (collector.pendingPages > before);
}
