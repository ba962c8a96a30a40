/** Builds the view of a swarm from its topics, for commands that run without a hub. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { UserError } from '../../firmware/index.ts';
import {
  brokerCredentials,
  type ClusterLink,
  MONITOR_USER,
  openClusterLink,
} from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { SwarmView } from '../view/view.ts';
import { newFold } from './new-fold.ts';

/** Additional subscriptions of the command. */
interface WatchOptions {
  readonly topics?: readonly string[];
  /** Returns whether the command consumed the message. */
  take?(topic: string, payload: Uint8Array): boolean;
  /** Receives a member's event after the view has been updated. */
  onEvent?(event: TraceRecord): void;
}

export interface SwarmWatch {
  readonly link: ClusterLink;
  view(): SwarmView;
  /**
   * Resolves when all retained messages have arrived. Rejects with UserError if there is no broker.
   */
  ready(): Promise<void>;
}

/** Commands send very little. */
const BACKLOG_BYTES = 64 * 1024;
/** Retained messages arrive in a burst, which is complete after this much silence. */
const QUIET_MS = 400;
const MAX_WAIT_MS = 5000;

/** `command` becomes part of the client id. Throws UserError if the swarm has no telemetry. */
export function watchSwarm(
  zones: readonly SwarmConfig[],
  command: string,
  options: WatchOptions = {},
): SwarmWatch {
  const config = zones[0]!;
  const url = telemetryUrls(zones);
  const { fold, ingest } = newFold(zones);
  let keptAtMs = performance.now();
  const link = openClusterLink({
    url,
    credentials: brokerCredentials(config, MONITOR_USER),
    clientName: `roost-${config.swarm}-${command}`,
    topics: [...ingest.topics, ...(options.topics ?? [])],
    backlogBytes: BACKLOG_BYTES,
    onUp: () => {
      keptAtMs = performance.now();
      fold.setBroker(true, null, Date.now());
    },
    onDown: (reason) => fold.setBroker(false, reason, Date.now()),
    onMessage: (topic, payload, retained) => {
      if (retained) keptAtMs = performance.now();
      if (options.take?.(topic, payload)) return;
      const message = ingest.take(topic, payload, retained);
      if (message === null) return;
      fold.take(message, Date.now());
      if (message.what === 'event') options.onEvent?.(message.event);
    },
  });
  const view = (): SwarmView => {
    fold.tick(Date.now());
    return fold.view();
  };
  return {
    link,
    view,
    async ready() {
      await link.triedAllNodes();
      const untilMs = performance.now() + MAX_WAIT_MS;
      const isWaiting = () => {
        const { broker } = view();
        return broker.up ? performance.now() - keptAtMs < QUIET_MS : broker.reason === null;
      };
      while (isWaiting() && performance.now() < untilMs) {
        await sleep(20);
        // The node may have failed meanwhile.
        await link.triedAllNodes();
      }
      const { broker } = view();
      if (!broker.up)
        throw new UserError(broker.reason ?? 'the broker does not answer', 'unreachable');
    },
  };
}
