/**
 * A link to a broker that reconnects automatically and never queues messages.
 *
 * Each connection gets a new client, so no queue, timer or half-open socket carries over to the
 * next. Reconnects use exponential backoff with jitter, because a whole swarm loses its broker at
 * the same moment.
 */

import { randomBytes } from 'node:crypto';
import type { IClientOptions } from 'mqtt';
import { readAuthority } from './authority.ts';
import { describeBrokerError } from './broker-errors.ts';
import { type BrokerCredentials, isSecure, NO_CREDENTIALS, parseBrokerUrl } from './broker-url.ts';
import { type ClientConnection, clientOpener, type OpenClient } from './open-client.ts';
import { publishPacket } from './publish-packet.ts';

/** Overrides for tests and slow networks. */
export interface LinkTiming {
  /** A dead link is detected after 1.5 times this interval. */
  readonly keepaliveSeconds?: number;
  readonly connectTimeoutMs?: number;
  readonly firstRetryMs?: number;
  readonly longestRetryMs?: number;
}

export interface Will {
  readonly topic: string;
  readonly payload: string;
  /** Defaults to 0. */
  readonly qos?: 0 | 1;
}

export interface BrokerLinkOptions {
  readonly url: string;
  /** Overrides the user and password in the URL. Without either, the client is anonymous. */
  readonly credentials?: BrokerCredentials | undefined;
  /** The prefix of the client id. A random suffix makes the id unique. */
  readonly clientName: string;
  /**
   * Use `clientName` as the whole id. The broker then closes an older connection immediately, and
   * publishes its will before any message of the new one. Otherwise that will can arrive up to 15 s
   * after the new connection.
   */
  readonly isOnly?: boolean;
  readonly topics: readonly string[];
  /**
   * Topics that wildcards in `topics` cover. Their retained messages are requested by name if the
   * wildcards do not deliver them, as on RabbitMQ.
   */
  readonly retainedTopics?: readonly string[];
  /** From `newProbeTopic`. Lets the link detect a broker that silently drops large messages. */
  readonly probeTopic?: string | undefined;
  /**
   * Published as retained when the broker loses this client. A function is called for each
   * connection.
   */
  readonly will?: Will | (() => Will);
  /** Messages are dropped while more than this waits in the socket. */
  readonly backlogBytes: number;
  readonly timing?: LinkTiming;
  /** Called when the broker has acknowledged the subscriptions. */
  onUp(): void;
  /** May be called before the first `onUp`. The same reason is not reported twice in a row. */
  onDown(reason: string): void;
  onMessage(topic: string, payload: Uint8Array, retained: boolean): void;
  /** Reports a limit of the broker that leaves the link up. */
  onWarning?(message: string): void;
}

export interface BrokerLink {
  /** Sends now or never. Returns false if the message is dropped. */
  publish(topic: Uint8Array, payload: Uint8Array, retain: boolean): boolean;
  /**
   * Like `publish`, but retained and with QoS 1; `close` waits for the acknowledgement. Nothing is
   * resent after a reconnect, so use it for messages that are published on every connection.
   */
  assure(topic: string, payload: string): boolean;
  /**
   * Disconnects cleanly, so that the broker does not publish the will. Takes at most half a second.
   */
  close(): Promise<void>;
}

export type OpenLink = (options: BrokerLinkOptions) => BrokerLink;

const KEEPALIVE_SECONDS = 10;
export const CONNECT_TIMEOUT_MS = 5000;
export const FIRST_RETRY_MS = 100;
export const MAX_RETRY_MS = 5000;
/** A connection that lasted this long resets the backoff. */
export const SETTLED_MS = 5000;
const LEAVE_MS = 500;
const MANY_CUT_SHORT = 3;
/** Other links and timers get a turn after this many messages, so that a flood cannot delay them. */
const MESSAGES_PER_TURN = 128;

interface Connection extends ClientConnection {
  upSinceMs: number | null;
  over: boolean;
}

/** Never throws: an invalid URL is reported through `onDown`. */
export function openBrokerLink(options: BrokerLinkOptions): BrokerLink {
  const { timing = {}, topics, will, backlogBytes, credentials = NO_CREDENTIALS } = options;
  const { clientName } = options;
  const firstRetryMs = timing.firstRetryMs ?? FIRST_RETRY_MS;
  const longestRetryMs = timing.longestRetryMs ?? MAX_RETRY_MS;
  const at = parseBrokerUrl(options.url);

  let connection: Connection | null = null;
  let retryMs = firstRetryMs;
  let retryTimer: NodeJS.Timeout | null = null;
  let closed = false;
  let lastReason: string | null = null;
  /** Consecutive connections that the broker closed right after accepting them. */
  let cutShort = 0;

  const down = (reason: string) => {
    if (closed || reason === lastReason) return;
    lastReason = reason;
    options.onDown(reason);
  };

  const retry = (open: OpenClient) => {
    const jittered = retryMs * (0.5 + Math.random() / 2);
    retryMs = Math.min(retryMs * 2, longestRetryMs);
    retryTimer = setTimeout(() => connect(open), jittered);
  };

  const connect = (open: OpenClient) => {
    if (typeof at === 'string') return;
    const ca = readAuthority(isSecure(at) ? credentials.caFile : null);
    if (typeof ca === 'string') {
      retry(open);
      // The caller must receive the link before its first callback.
      return queueMicrotask(() => down(ca));
    }
    const clientOptions: IClientOptions = {
      clientId: options.isOnly ? clientName : `${clientName}-${randomBytes(4).toString('hex')}`,
      keepalive: timing.keepaliveSeconds ?? KEEPALIVE_SECONDS,
      connectTimeout: timing.connectTimeoutMs ?? CONNECT_TIMEOUT_MS,
    };
    if (will !== undefined) {
      const { topic, payload, qos = 0 } = typeof will === 'function' ? will() : will;
      clientOptions.will = { topic, payload: Buffer.from(payload), qos, retain: true };
    }
    const opened = open(clientOptions, { ...credentials, ca });
    const mine: Connection = { ...opened, upSinceMs: null, over: false };
    const { client } = mine;
    connection = mine;

    const end = (error: unknown) => {
      if (mine.over) return;
      mine.over = true;
      connection = null;
      mine.reset();
      if (closed) return;
      if (mine.upSinceMs !== null) {
        lastReason = null;
        const isSettled = performance.now() - mine.upSinceMs > SETTLED_MS;
        if (isSettled) retryMs = firstRetryMs;
        cutShort = isSettled || error !== undefined ? 0 : cutShort + 1;
      }
      if (cutShort >= MANY_CUT_SHORT && error === undefined) error = sameIdentity(at.shown);
      // Schedule the retry first, because the callback may close the link.
      retry(open);
      down(typeof error === 'string' ? error : describeBrokerError(at, error, credentials.caFile));
    };
    const up = () => {
      if (mine.over || closed) return;
      mine.upSinceMs = performance.now();
      options.onUp();
    };

    client.on('error', end);
    client.on('close', () => end(undefined));
    client.stream.on('error', end); // The client swallows some stream errors.
    client.onKeepaliveTimeout = () => end(`the broker at ${at.shown} has gone silent`);
    client.on('message', (topic, payload, packet) => {
      if (!mine.over) options.onMessage(topic, plain(payload), packet.retain);
    });
    let handled = 0;
    client.handleMessage = (_packet, next) => {
      handled += 1;
      if (handled % MESSAGES_PER_TURN === 0) setImmediate(next);
      else next();
    };
    client.on('connect', () => {
      if (topics.length === 0) up();
      else {
        client.subscribe([...topics], { qos: 0 }, (error) => {
          if (error) end(`the broker at ${at.shown} does not let this user hear ${topics.join()}`);
          else up();
        });
      }
    });
  };

  if (typeof at === 'string') queueMicrotask(() => down(at));
  else {
    const opener = clientOpener(at);
    if (typeof opener === 'function') connect(opener);
    else void opener.then((open) => closed || connect(open));
  }

  /**
   * The client, if it can send now. True from the CONNACK on, so a message before the SUBACK can be
   * answered.
   */
  const ready = () => {
    if (connection === null || !connection.client.connected || closed) return null;
    const { client } = connection;
    const { stream } = client;
    return stream.writable && stream.writableLength <= backlogBytes ? client : null;
  };

  return {
    publish(topic, payload, retain) {
      const client = ready();
      client?.stream.write(publishPacket(topic, payload, retain));
      return client !== null;
    },
    assure(topic, payload) {
      const client = ready();
      // A missing acknowledgement means that the connection ended, which `onDown` reports.
      client?.publish(topic, payload, { qos: 1, retain: true }, () => {});
      return client !== null;
    },
    async close() {
      if (closed) return;
      closed = true;
      if (retryTimer !== null) clearTimeout(retryTimer);
      const last = connection;
      if (last === null) return;
      if (last.upSinceMs !== null) await leave(last);
      last.over = true;
      last.reset();
    },
  };
}

function sameIdentity(broker: string): string {
  return (
    `the broker at ${broker} ends each connection soon after its start: another client may have the same id. ` +
    'Does another process run as this member, or does the broker take the user name for the id ' +
    '(use_username_as_clientid in mosquitto.conf: take it out)?'
  );
}

function leave({ client }: Connection): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, LEAVE_MS);
    client.end(false, () => {
      clearTimeout(timer);
      resolve();
    });
  });
}

/** A Buffer's slice() shares memory and a Uint8Array's copies; receivers expect the latter. */
function plain(buffer: Buffer): Uint8Array {
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.length);
}
