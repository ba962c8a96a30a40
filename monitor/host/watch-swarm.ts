/** A swarm as its topics show it, for commands that look at it themselves: no hub is needed. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../firmware/config/swarm-config.ts';
import { brokerCredentials, MONITOR_USER } from '../../firmware/mqtt/broker-access.ts';
import { type BrokerLink, openBrokerLink } from '../../firmware/mqtt/broker-link.ts';
import { Trouble } from '../../firmware/platform/trouble.ts';
import { telemetryUrl } from '../../firmware/telemetry/telemetry-url.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { SwarmView } from '../view/view.ts';
import { newFold } from './new-fold.ts';

/** What else the command wants to hear. */
export interface Besides {
  readonly topics?: readonly string[];
  /** Returns whether the message was meant for it. */
  take?(topic: string, payload: Uint8Array): boolean;
  /** Of a member, when the view knows of it. */
  onEvent?(event: TraceRecord): void;
}

export interface SwarmWatch {
  readonly link: BrokerLink;
  /** What is known now. */
  view(): SwarmView;
  /** Resolves when all that the broker had kept is here. Rejects with Trouble without a broker. */
  ready(): Promise<void>;
}

/** Little is sent. */
const BACKLOG_BYTES = 64 * 1024;
/** What the broker has kept comes at once; it is all there when nothing came for so long. */
const QUIET_MS = 400;
const LONGEST_WAIT_MS = 5000;

/** `command` names the client at the broker. Throws Trouble where members tell nothing. */
export function watchSwarm(
  zones: readonly SwarmConfig[],
  command: string,
  besides: Besides = {},
): SwarmWatch {
  const config = zones[0]!;
  const url = telemetryUrl(zones);
  const { fold, ingest } = newFold(zones);
  let keptAtMs = performance.now();
  const link = openBrokerLink({
    url,
    credentials: brokerCredentials(config, MONITOR_USER),
    clientName: `roost-${config.swarm}-${command}`,
    topics: [...ingest.topics, ...(besides.topics ?? [])],
    backlogBytes: BACKLOG_BYTES,
    onUp: () => {
      keptAtMs = performance.now();
      fold.setBroker(true, null, Date.now());
    },
    onDown: (reason) => fold.setBroker(false, reason, Date.now()),
    onMessage: (topic, payload, retained) => {
      if (retained) keptAtMs = performance.now();
      if (besides.take?.(topic, payload)) return;
      const told = ingest.take(topic, payload, retained);
      if (told === null) return;
      fold.take(told, Date.now());
      if (told.what === 'event') besides.onEvent?.(told.event);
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
      const untilMs = performance.now() + LONGEST_WAIT_MS;
      const isWaiting = () => {
        const { broker } = view();
        return broker.up ? performance.now() - keptAtMs < QUIET_MS : broker.reason === null;
      };
      while (isWaiting() && performance.now() < untilMs) await sleep(20);
      const { broker } = view();
      if (!broker.up)
        throw new Trouble(broker.reason ?? 'the broker does not answer', 'unreachable');
    },
  };
}
