/**
 * A link to a broker that reconnects automatically and never queues messages.
 *
 * Each connection gets a new client, so no queue, timer or half-open socket carries over to the
 * next. Reconnects use exponential backoff with jitter, because a whole swarm loses its broker at
 * the same moment. Only what the broker has refused is remembered (refusals.ts).
 */

import { randomBytes } from 'node:crypto';
import { within } from '../platform/timer.ts';
import {
  type BrokerAddress,
  type BrokerCredentials,
  isSecure,
  NO_CREDENTIALS,
  parseBrokerUrl,
} from '../settings/broker-url.ts';
import { readAuthority } from './broker-access.ts';
import { describeBrokerError, isBrokerBusy, isCloseByPeer } from './broker-errors.ts';
import { DropDetector } from './drop-detector.ts';
import {
  type ClientConnection,
  type ClientOptions,
  clientOpener,
  type OpenClient,
} from './open-client.ts';
import { Outbox } from './outbox.ts';
import { deliverDirectly } from './packets.ts';
import type { ClientWill, ProbeTarget } from './probe.ts';
import { dotHint, type OutgoingMessage, Refusals } from './refusals.ts';
import { Subscriber } from './subscriber.ts';
import { MAX_ROUND_TRIP_MS } from './tcp.ts';

/** Overrides for tests and slow networks. */
export interface LinkTiming {
  /** A dead link is detected after 1.5 times this interval. */
  readonly keepaliveSeconds?: number;
  /** For each step of the handshake. */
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

/** `busy`: the broker runs, but has turned the client away without a lasting reason. */
export type DownCode = 'busy';

export interface BrokerLinkOptions {
  /** mqtt:, mqtts:, ws: or wss:, optionally with a user and a password. */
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
  /** Writes all messages of one step together after it, so that they delay none of its frames. */
  readonly joinsWrites?: boolean;
  /**
   * Collects incoming messages for this long and delivers them together. At hundreds of messages a
   * second, that takes much less CPU time than handling each one after its own wake-up.
   */
  readonly batchMs?: number | undefined;
  readonly timing?: LinkTiming;
  /** For a caller that opens several links to this broker in turn, or needs shorter rules. */
  readonly refusals?: Refusals;
  /** Called after each step of a handshake. A caller with a timeout restarts it here. */
  onProgress?(): void;
  /** Called when the broker has acknowledged the subscriptions. */
  onUp(): void;
  /** May be called before the first `onUp`. The same reason is not reported twice in a row. */
  onDown(reason: string, code?: DownCode): void;
  onMessage(topic: string, payload: Uint8Array, retained: boolean): void;
  /** Called after `onUp`, once the broker has been asked for all `retainedTopics`. */
  onRetainedFetched?(): void;
  /**
   * Reports a limit of the broker that leaves the link up. Without this callback, a single refused
   * filter takes the link down.
   */
  onWarning?(message: string): void;
}

export interface BrokerLink {
  /**
   * Sends now or never. Returns false if the link is down or congested. A message that the broker is
   * known to refuse is discarded, and `onDown` has reported why.
   */
  publish(topic: Uint8Array, payload: Uint8Array, retain: boolean): boolean;
  /**
   * Like `publish`, but retained and with QoS 1; `close` waits for the acknowledgement. Nothing is
   * resent after a reconnect, so use it for messages that are published on every connection.
   */
  assure(topic: string, payload: string): boolean;
  /**
   * Disconnects cleanly, so that the broker does not publish the will. Takes at most half a second,
   * or 1.5 round trips on a slow network.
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
const IDLE_MS = 1;

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

interface Connection extends ClientConnection {
  readonly outbox: Outbox;
  readonly subscriber: Subscriber;
  readonly drops: DropDetector | null;
  /** The will as the caller gave it. */
  readonly will: ClientWill | undefined;
  /** Whether the broker has accepted the CONNECT. */
  isAccepted: boolean;
  upSinceMs: number | null;
  over: boolean;
}

/** Never throws: an invalid URL is reported through `onDown`. */
export function openBrokerLink(options: BrokerLinkOptions): BrokerLink {
  const link = new ReconnectingLink(options);
  return {
    publish: (topic, payload, retain) => link.publish(topic, payload, retain),
    assure: (topic, payload) => link.assure(topic, payload),
    close: () => link.close(),
  };
}

class ReconnectingLink implements BrokerLink {
  private readonly options: BrokerLinkOptions;
  private readonly target: ProbeTarget;
  private readonly refusals: Refusals;
  private readonly firstRetryMs: number;
  private connection: Connection | null = null;
  private retryMs: number;
  private retryTimer: NodeJS.Timeout | null = null;
  private closed = false;
  private roundTripMs = 0;
  private lastReason: string | null = null;
  /** Consecutive connections that the broker closed right after accepting them. */
  private cutShort = 0;

  constructor(options: BrokerLinkOptions) {
    this.options = options;
    this.target = { url: options.url, credentials: options.credentials ?? NO_CREDENTIALS };
    this.refusals = options.refusals ?? new Refusals();
    this.firstRetryMs = options.timing?.firstRetryMs ?? FIRST_RETRY_MS;
    this.retryMs = this.firstRetryMs;
    const at = parseBrokerUrl(options.url);
    if (typeof at === 'string') {
      queueMicrotask(() => this.reportDown(at));
      return;
    }
    const opener = clientOpener(at);
    if (typeof opener === 'function') this.connect(at, opener);
    else void opener.then((open) => this.closed || this.connect(at, open));
  }

  publish(topic: Uint8Array, payload: Uint8Array, retain: boolean): boolean {
    const outbox = this.outbox();
    return outbox?.send({ topic: fromUtf8.decode(topic), payload, retain, qos: 0 }, topic) ?? false;
  }

  assure(topic: string, payload: string): boolean {
    const outbox = this.outbox();
    return outbox?.send({ topic, payload: utf8.encode(payload), retain: true, qos: 1 }) ?? false;
  }

  async close(): Promise<void> {
    if (this.closed) return;
    this.closed = true;
    if (this.retryTimer !== null) clearTimeout(this.retryTimer);
    const last = this.connection;
    if (last === null) return;
    last.drops?.stop();
    last.subscriber.stop();
    last.outbox.flush();
    const leaveMs = Math.max(LEAVE_MS, 1.5 * this.roundTripMs);
    if (last.upSinceMs !== null)
      await within(new Promise((done) => last.client.end(false, done)), leaveMs);
    last.over = true;
    last.reset();
  }

  /** Available from the CONNACK on, so that a message before the SUBACK can be answered. */
  private outbox(): Outbox | null {
    const { connection } = this;
    return connection?.client.connected && !this.closed ? connection.outbox : null;
  }

  private connect(at: BrokerAddress, open: OpenClient): void {
    const { options, refusals, target } = this;
    const { timing = {}, clientName, backlogBytes, joinsWrites } = options;
    const ca = readAuthority(isSecure(at) ? target.credentials.caFile : null);
    if (typeof ca === 'string') {
      this.retry(at, open);
      // The caller must receive the link before its first callback.
      queueMicrotask(() => this.reportDown(ca));
      return;
    }
    const will = clientWill(options.will);
    const sentWill = will && refusals.restrictWill(will);
    const clientOptions: ClientOptions = {
      clientId: options.isOnly ? clientName : `${clientName}-${randomBytes(4).toString('hex')}`,
      keepalive: timing.keepaliveSeconds ?? KEEPALIVE_SECONDS,
      connectTimeout: timing.connectTimeoutMs ?? CONNECT_TIMEOUT_MS,
      onProgress: () => options.onProgress?.(),
      ...(sentWill === undefined ? {} : { will: sentWill }),
    };
    const opened = open(clientOptions, { ...target.credentials, ca });
    const { client } = opened;
    const drops = this.newDropDetector();
    const onNew = (sent: OutgoingMessage) => drops?.sent(sent);
    const mine: Connection = {
      ...opened,
      will,
      drops,
      isAccepted: false,
      upSinceMs: null,
      over: false,
      outbox: new Outbox({ client, refusals, backlogBytes, joinsWrites, onNew }),
      subscriber: new Subscriber(client, refusals, options.retainedTopics ?? []),
    };
    this.connection = mine;

    const end = (error: unknown) => void this.onEnd(mine, error, at, open);
    client.on('error', end);
    client.on('close', () => end(undefined));
    client.stream.on('error', end); // The client swallows some stream errors.
    client.onKeepaliveTimeout = () => end(`the broker at ${at.shown} stopped responding`);
    const deliver = (topic: string, payload: Buffer, isRetained = false): void => {
      if (!mine.over && mine.subscriber.isNews(topic, payload, isRetained))
        options.onMessage(topic, plain(payload), isRetained);
    };
    client.on('message', (topic, payload, { retain }) => deliver(topic, payload, retain));
    if (!options.batchMs) deliverDirectly(client, deliver);
    let handled = 0;
    let handledAtMs = 0;
    client.handleMessage = (_packet, next) => {
      const { batchMs } = options;
      const resume = () => {
        if (batchMs) handledAtMs = performance.now();
        next();
      };
      handled += 1;
      // A message after an idle moment means that no backlog is left.
      if (batchMs && performance.now() - handledAtMs > IDLE_MS) setTimeout(resume, batchMs);
      else if (handled % MESSAGES_PER_TURN === 0) setImmediate(resume);
      else resume();
    };
    client.on('connect', () => {
      mine.isAccepted = true;
      refusals.connected();
      const askedAtMs = performance.now();
      mine.subscriber.subscribe(options.topics, (refused) => {
        this.roundTripMs = Math.min(performance.now() - askedAtMs, MAX_ROUND_TRIP_MS);
        const error = `the broker at ${at.shown} does not allow this user to subscribe to ${refused.join(', ')}; check its access list${dotHint(refused.join())}`;
        if (refused.length === 0) this.onSubscribed(mine, null);
        else if (options.onWarning && refused.length < options.topics.length)
          this.onSubscribed(mine, error);
        else end(error);
      });
    });
  }

  private newDropDetector(): DropDetector | null {
    const { probeTopic, onWarning } = this.options;
    if (probeTopic === undefined || onWarning === undefined || !this.refusals.mayProbe) return null;
    return new DropDetector(this.target, probeTopic, onWarning);
  }

  private onSubscribed(mine: Connection, warning: string | null): void {
    if (mine.over || this.closed) return;
    const { options } = this;
    mine.upSinceMs = performance.now();
    options.onUp();
    if (warning !== null) options.onWarning?.(warning);
    if (!this.closed) mine.subscriber.fetchRetained(() => options.onRetainedFetched?.());
  }

  private async onEnd(
    mine: Connection,
    error: unknown,
    at: BrokerAddress,
    open: OpenClient,
  ): Promise<void> {
    if (mine.over) return;
    const { refusals, target } = this;
    // A broker that takes the user name for the client id closes the link when a probe connects.
    if (mine.drops?.isProbing) refusals.mayProbe = false;
    mine.over = true;
    this.connection = null;
    mine.drops?.stop();
    mine.subscriber.stop();
    mine.reset();
    if (this.closed) return;
    if (mine.upSinceMs !== null) {
      this.lastReason = null;
      const isSettled = performance.now() - mine.upSinceMs > SETTLED_MS;
      if (isSettled) this.retryMs = this.firstRetryMs;
      this.cutShort = isSettled || error !== undefined ? 0 : this.cutShort + 1;
    }
    let refusal = this.learnFrom(mine, error, at);
    if (mine.will && !mine.isAccepted && isRejection(error) && refusals.connectRejected()) {
      refusal = await refusals.testWill(target, mine.will, at.shown);
      if (this.closed) return;
    }
    if (refusal !== null) this.cutShort = 0;
    else if (this.cutShort >= MANY_CUT_SHORT && error === undefined && mine.outbox.suspect === null)
      refusal = sameIdentity(at.shown);
    // Schedule the retry first, because the callback may close the link.
    this.retry(at, open);
    const { caFile } = target.credentials;
    this.reportDown(
      refusal ?? (typeof error === 'string' ? error : describeBrokerError(at, error, caFile)),
      refusal === null && isBrokerBusy(error) ? 'busy' : undefined,
    );
  }

  /** Attributes a close to what was sent last. Returns the refusal, once it is established. */
  private learnFrom(mine: Connection, error: unknown, at: BrokerAddress): string | null {
    const { refusals } = this;
    const { outbox, subscriber } = mine;
    if (!isCloseByPeer(error)) {
      // A refused subscription or CONNECT shows that the broker is still the same.
      if (mine.upSinceMs !== null || (!mine.isAccepted && !isRejection(error))) refusals.reset();
      return null;
    }
    if (subscriber.pending !== null)
      refusals.subscribeFailed(subscriber.pending, subscriber.hasAnswer);
    const { suspect } = outbox;
    if (suspect !== null) return refusals.trialFailed(suspect, at.shown);
    if (!refusals.isCautious && outbox.hasJustSentNew) refusals.isCautious = true;
    else if (mine.upSinceMs !== null && subscriber.pending === null) refusals.reset();
    return null;
  }

  private retry(at: BrokerAddress, open: OpenClient): void {
    const jittered = this.retryMs * (0.5 + Math.random() / 2);
    this.retryMs = Math.min(this.retryMs * 2, this.options.timing?.longestRetryMs ?? MAX_RETRY_MS);
    this.retryTimer = setTimeout(() => this.connect(at, open), jittered);
  }

  private reportDown(reason: string, code?: DownCode): void {
    if (this.closed || reason === this.lastReason) return;
    this.lastReason = reason;
    this.options.onDown(reason, code);
  }
}

function clientWill(given: BrokerLinkOptions['will']): ClientWill | undefined {
  if (given === undefined) return undefined;
  const { topic, payload, qos = 0 } = typeof given === 'function' ? given() : given;
  return { topic, payload: Buffer.from(payload), qos, retain: true };
}

/** Whether the answer to a CONNECT may be due to its will. Code 5 is "not authorized". */
function isRejection(error: unknown): boolean {
  return isCloseByPeer(error) || (error as { code?: unknown }).code === 5;
}

function sameIdentity(broker: string): string {
  return (
    `the broker at ${broker} keeps closing the connection right after accepting it, possibly because of a duplicate client ID. ` +
    'Check that no other process is running as this member, ' +
    'and remove use_username_as_clientid from mosquitto.conf if it is set'
  );
}

/** A Buffer's slice() shares memory and a Uint8Array's copies; receivers expect the latter. */
function plain(buffer: Buffer): Uint8Array {
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.length);
}
