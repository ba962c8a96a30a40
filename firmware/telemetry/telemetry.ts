/**
 * Publishes a member's state and events over MQTT, and receives its commands.
 *
 * Telemetry has its own connection, so that it never delays protocol frames. Nothing here may block
 * or crash the member: whatever cannot be sent now is dropped, except the latest state, which is
 * sent when the link is back.
 */

import { errorMessage } from '../../src/common/format.ts';
import type { Random } from '../../src/runtime/ports.ts';
import type { BrokerLink, LinkTiming, OpenLink } from '../mqtt/broker-link.ts';
import { type ClusterLinkOptions, isCluster, openClusterLink } from '../mqtt/cluster-link.ts';
import { startInterval, systemTimers, type Timers } from '../platform/timer.ts';
import { type Command, type CommandOutcome, parseCommand, replyOf } from './command.ts';
import type { Publish, TelemetryExtension } from './extension.ts';
import { STATE_REFRESH_MS, StatePublisher } from './state-publisher.ts';
import { memberTopic, type TopicOwner } from './topics.ts';

export interface TelemetryPlatform {
  /** Milliseconds since 1970. */
  readonly wallMs: () => number;
  readonly timers: Timers;
  readonly random: Random;
  /** Opens every MQTT connection: radio, telemetry and commands, gateway, VDA 5050. */
  readonly openLink: OpenLink;
}

export interface TelemetryOptions
  extends TopicOwner,
    Pick<ClusterLinkOptions, 'url' | 'credentials' | 'probeTopic'> {
  /** A throw or a rejection is answered as an error. */
  onCommand(command: Command): CommandOutcome | Promise<CommandOutcome>;
  /** Clocks and ages to add to a state when it is sent. They do not count as a change. */
  moment?(): object;
  /** These share the connection. The caller starts and closes them. */
  readonly extensions?: readonly TelemetryExtension[];
  readonly log: { info(message: string): void; warn(message: string): void };
  /** Defaults to the system's. */
  readonly platform?: TelemetryPlatform | undefined;
  /** For tests and slow networks. */
  readonly timing?: LinkTiming & { readonly stateEveryMs?: number };
}

export interface Telemetry {
  /** Sets the retained state. Unless `isAwaited`, how soon it is published depends on the change. */
  state(state: object, isAwaited?: boolean): void;
  /** Publishes an event, unless the link is down or congested. */
  event(event: object): void;
  /** Publishes `offline` and disconnects, within half a second. */
  close(): Promise<void>;
}

/** While a node fails, a cluster may lose retained messages, or store old ones over newer ones. */
const CLUSTER_REFRESH_MS = 10_000;
const BACKLOG_BYTES = 64 * 1024;
const MAX_COMMANDS_AT_ONCE = 16;

const utf8 = new TextEncoder();

/** Connects, and reconnects until closed. Never throws. */
export function createTelemetry(options: TelemetryOptions): Telemetry {
  const { url, credentials, id, log, extensions = [], timing = {} } = options;
  const { timers = systemTimers } = options.platform ?? {};
  const base = memberTopic(options);
  const commands = `${base}/cmd/`;
  const stateTopic = utf8.encode(`${base}/state`);
  const eventTopic = utf8.encode(`${base}/event`);
  const availability = `${base}/availability`;
  const availabilityTopic = utf8.encode(availability);

  const { stateEveryMs } = timing;
  const refreshMs = stateEveryMs ?? (isCluster(url) ? CLUSTER_REFRESH_MS : STATE_REFRESH_MS);
  let commandsUnderWay = 0;
  let closed = false;

  const atThisMoment = (state: string): string => {
    const moment = options.moment ? textOf(options.moment(), log) : null;
    return moment === null
      ? state
      : JSON.stringify({ ...JSON.parse(state), ...JSON.parse(moment) });
  };
  const states = new StatePublisher({
    id,
    timers,
    preferredRefreshMs: refreshMs,
    refreshMs: stateEveryMs,
    isUp: () => up,
    send(state) {
      const payload = utf8.encode(atThisMoment(state));
      return link.publish(stateTopic, payload, true) ? stateTopic.length + payload.length : null;
    },
  });

  const reply = (verb: string, outcome: CommandOutcome, transaction: string | null) => {
    const text = JSON.stringify(replyOf(outcome, transaction));
    link.publish(utf8.encode(`${commands}${verb}/reply`), utf8.encode(text), false);
  };
  const command = async (verb: string, payload: Uint8Array, retained: boolean) => {
    const parsed = parseCommand(verb, payload);
    const { transaction } = parsed;
    const refuse = (error: string) => reply(verb, { status: 'error', error }, transaction);
    if ('error' in parsed) return refuse(parsed.error);
    // A retained command would run again after every reconnect.
    if (retained)
      return refuse('retained commands are ignored; send the command without the retain flag');
    if (commandsUnderWay >= MAX_COMMANDS_AT_ONCE)
      return refuse('too many commands are in progress; try again later');
    commandsUnderWay += 1;
    try {
      reply(verb, await options.onCommand(parsed), transaction);
    } catch (error) {
      refuse(errorMessage(error));
    } finally {
      commandsUnderWay -= 1;
    }
  };

  const publish: Publish = (topic, payload, retain = true) =>
    link.publish(utf8.encode(topic), utf8.encode(payload), retain);
  let up = false;
  const extensionTopics = extensions.flatMap(({ topics }) => topics ?? []);
  const connection: ClusterLinkOptions = {
    url,
    credentials,
    clientName: `roost-${options.swarm}-${id}-telemetry`,
    isOnly: true,
    topics: [
      `${commands}+`,
      // A node that the member has left may publish its last will at any later time.
      ...(isCluster(url) ? [availability] : []),
      // With overlapping filters, some brokers deliver a message twice.
      ...extensionTopics.filter((topic) => !topic.startsWith(commands)),
    ],
    will: { topic: availability, payload: 'offline' },
    backlogBytes: BACKLOG_BYTES,
    joinsWrites: true,
    timing,
    probeTopic: options.probeTopic,
    onWarning: (message) => log.warn(`telemetry: ${message}`),
    onUp(node) {
      up = true;
      log.info(node === null ? 'telemetry: connected' : `telemetry: connected to ${node}`);
      // The broker may have lost what it retained.
      restoreRetained();
      for (const extension of extensions) extension.onUp?.(publish);
    },
    onDown(reason) {
      up = false;
      log.warn(`telemetry: ${reason}`);
    },
    onMessage(topic, payload, retained) {
      if (topic.startsWith(commands) && !extensionTopics.includes(topic)) {
        void command(topic.slice(commands.length), payload, retained);
      } else if (topic === availability) {
        const isLateWill = !retained && Buffer.from(payload).toString() === 'offline';
        if (isLateWill && !closed) restoreRetained();
      } else for (const extension of extensions) extension.onMessage?.(topic, payload, retained);
    },
  };
  const link: BrokerLink = openClusterLink(connection, options.platform);

  const sayOnline = () => {
    if (up) link.publish(availabilityTopic, utf8.encode('online'), true);
  };
  const restoreRetained = () => {
    sayOnline();
    states.publish();
  };
  // A duplicate process or a late last will may have published `offline`.
  const stopRefresh = startInterval(timers, sayOnline, refreshMs);

  return {
    state(state, isAwaited) {
      const text = textOf(state, log);
      if (!closed && text !== null) states.update(state, text, isAwaited);
    },
    event(event) {
      const text = textOf(event, log);
      if (text !== null) link.publish(eventTopic, utf8.encode(text), false);
    },
    async close() {
      if (closed) return;
      closed = true;
      stopRefresh();
      states.close();
      link.publish(availabilityTopic, utf8.encode('offline'), true);
      await link.close();
    },
  };
}

function textOf(value: object, log: TelemetryOptions['log']): string | null {
  try {
    return JSON.stringify(value);
  } catch (error) {
    log.warn(`telemetry: cannot encode a message as JSON: ${String(error)}`);
    return null;
  }
}
