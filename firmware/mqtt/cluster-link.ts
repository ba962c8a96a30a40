/**
 * A link to a broker cluster: one connection at a time, to whichever node accepts it.
 *
 * The nodes share subscriptions and retained messages, so a client needs only one of them. Nothing
 * is resent after a move, so a move can lose a message but never repeats one. The radio does not use
 * this: its brokers may be independent, and members on different ones would not hear each other.
 */

import { systemTimers, type Timers } from '../platform/timer.ts';
import { parseBrokerUrl, shownUrl } from '../settings/broker-url.ts';
import { describeTimeout } from './broker-errors.ts';
import {
  type BrokerLink,
  type BrokerLinkOptions,
  CONNECT_TIMEOUT_MS,
  type DownCode,
  FIRST_RETRY_MS,
  MAX_RETRY_MS,
  type OpenLink,
  openBrokerLink,
  SETTLED_MS,
} from './broker-link.ts';
import { Refusals } from './refusals.ts';
import { MAX_HANDSHAKE_MS } from './tcp.ts';

/** The URL of a broker, or the URLs of a cluster's nodes in order of preference. */
export type BrokerUrls = string | readonly string[];

export interface ClusterLinkOptions extends Omit<BrokerLinkOptions, 'url' | 'onUp' | 'refusals'> {
  readonly url: BrokerUrls;
  /** `node` is the node's URL without secrets, or null if there is only one broker. */
  onUp(node: string | null): void;
}

export interface ClusterLink extends BrokerLink {
  /**
   * Resolves when a node has accepted the connection, or when a command should give up: all nodes
   * have failed, and any election has had time to end.
   */
  triedAllNodes(): Promise<void>;
}

interface ClusterPlatform {
  readonly openLink?: OpenLink;
  readonly timers?: Timers;
}

interface Attempt {
  readonly node: number;
  readonly timeoutMs: number;
}

/** Half that of a single broker, because another node can take over from a silent one. */
const KEEPALIVE_SECONDS = 5;
/** A node that takes longer is skipped. It gets the full timeout if no other node accepts. */
const QUICK_TIMEOUT_MS = 2000;
/** The surviving nodes may turn clients away while they elect a leader. NATS takes 4 to 9 s. */
const ELECTION_MS = 15_000;

export function isCluster(url: BrokerUrls): boolean {
  return typeof url !== 'string' && url.length > 1;
}

/** Never throws. With one URL, this is a plain broker link. */
export function openClusterLink(
  options: ClusterLinkOptions,
  { openLink = openBrokerLink, timers = systemTimers }: ClusterPlatform = {},
): ClusterLink {
  const urls = [options.url].flat();
  if (isCluster(urls)) return new MovingLink(options, { openLink, timers });
  const attempt = Promise.withResolvers<void>();
  const link = openLink({
    ...options,
    url: urls[0]!,
    onUp() {
      attempt.resolve();
      options.onUp(null);
    },
    onDown(reason, code) {
      attempt.resolve();
      options.onDown(reason, code);
    },
  });
  return {
    publish: (topic, payload, retain) => link.publish(topic, payload, retain),
    assure: (topic, payload) => link.assure(topic, payload),
    close() {
      attempt.resolve();
      return link.close();
    },
    async triedAllNodes() {
      // A broker may accept the connection, and never answer the subscription.
      const timer = timers.setTimeout(attempt.resolve, MAX_HANDSHAKE_MS);
      await attempt.promise;
      timers.clearTimeout(timer);
    },
  };
}

/** A command's link to the broker, which remembers whether it is up, and why not. */
interface ToolLink extends ClusterLink {
  readonly isUp: boolean;
  readonly downReason: string | null;
}

type Listeners = Pick<ClusterLinkOptions, 'onUp' | 'onDown'>;

export function openToolLink(
  options: Omit<ClusterLinkOptions, keyof Listeners> & Partial<Listeners>,
): ToolLink {
  const status = { isUp: false, downReason: null as string | null };
  const link = openClusterLink({
    ...options,
    onUp(node) {
      Object.assign(status, { isUp: true, downReason: null });
      options.onUp?.(node);
    },
    onDown(downReason, code) {
      Object.assign(status, { isUp: false, downReason });
      options.onDown?.(downReason, code);
    },
  });
  return Object.assign(status, {
    publish: link.publish.bind(link),
    assure: link.assure.bind(link),
    triedAllNodes: link.triedAllNodes.bind(link),
    close: link.close.bind(link),
  });
}

class MovingLink implements ClusterLink {
  private readonly urls: readonly string[];
  private readonly options: ClusterLinkOptions;
  private readonly platform: Required<ClusterPlatform>;
  private readonly firstRetryMs: number;
  private readonly fullTimeoutMs: number;
  /** By node, since each attempt opens a new link. */
  private readonly refusals: readonly Refusals[];
  private link: BrokerLink | null = null;
  /** The attempt's timeout, the time until the connection has settled, or the pause between rounds. */
  private timer: unknown = null;
  private retryMs: number;
  /** The node at which a round starts: the one after the node that was lost last. */
  private firstNode = 0;
  /** The remaining attempts of this round. */
  private attempts: Attempt[] = [];
  /** The latest failure, by node. */
  private readonly reasons: string[] = [];
  private readonly codes: (DownCode | undefined)[] = [];
  private lastReason: string | null = null;
  private search = Promise.withResolvers<void>();
  private searchStartMs = performance.now();

  constructor(options: ClusterLinkOptions, platform: Required<ClusterPlatform>) {
    this.urls = [options.url].flat();
    this.options = options;
    this.platform = platform;
    this.refusals = this.urls.map(() => new Refusals());
    this.firstRetryMs = options.timing?.firstRetryMs ?? FIRST_RETRY_MS;
    this.fullTimeoutMs = options.timing?.connectTimeoutMs ?? CONNECT_TIMEOUT_MS;
    this.retryMs = this.firstRetryMs;
    this.startRound();
  }

  publish(topic: Uint8Array, payload: Uint8Array, retain: boolean): boolean {
    return this.link?.publish(topic, payload, retain) ?? false;
  }

  assure(topic: string, payload: string): boolean {
    return this.link?.assure(topic, payload) ?? false;
  }

  triedAllNodes(): Promise<void> {
    return this.search.promise;
  }

  async close(): Promise<void> {
    this.search.resolve();
    await this.disconnect();
  }

  private startRound(): void {
    const { urls, firstNode } = this;
    const timeoutMs = Math.min(QUICK_TIMEOUT_MS, this.fullTimeoutMs);
    this.attempts = urls.map((_, index) => ({
      node: (firstNode + index) % urls.length,
      timeoutMs,
    }));
    this.connect(this.attempts.shift()!);
  }

  private connect({ node, timeoutMs }: Attempt): void {
    const { options, fullTimeoutMs } = this;
    const url = this.urls[node]!;
    const shown = shownUrl(url);
    let isUp = false;
    const onTimeout = (): void => {
      if (timeoutMs < fullTimeoutMs) this.attempts.push({ node, timeoutMs: fullTimeoutMs });
      const at = parseBrokerUrl(url);
      this.onFailed(node, typeof at === 'string' ? at : describeTimeout(at));
    };
    this.setTimer(timeoutMs, onTimeout);
    options.onProgress?.();
    this.link = this.platform.openLink({
      ...options,
      url,
      refusals: this.refusals[node]!,
      timing: { keepaliveSeconds: KEEPALIVE_SECONDS, ...options.timing },
      onProgress: () => {
        this.setTimer(timeoutMs, onTimeout);
        options.onProgress?.();
      },
      onUp: () => {
        isUp = true;
        this.lastReason = null;
        this.setTimer(SETTLED_MS, () => {
          this.retryMs = this.firstRetryMs;
        });
        this.search.resolve();
        options.onUp(shown);
      },
      onDown: (reason, code) =>
        isUp ? this.onLost(node, reason) : this.onFailed(node, reason, code),
    });
  }

  private onFailed(node: number, reason: string, code?: DownCode): void {
    void this.disconnect();
    this.reasons[node] = reason;
    this.codes[node] = code;
    const next = this.attempts.shift();
    if (next !== undefined) {
      this.connect(next);
      return;
    }
    const isBusy = this.codes.includes('busy');
    const isElecting = isBusy && performance.now() - this.searchStartMs < ELECTION_MS;
    if (!isElecting) this.search.resolve();
    this.retry(describeFailures(this.urls, this.reasons), isBusy ? 'busy' : undefined);
  }

  private onLost(node: number, reason: string): void {
    void this.disconnect();
    this.firstNode = (node + 1) % this.urls.length;
    this.search = Promise.withResolvers();
    this.searchStartMs = performance.now();
    this.retry(`${reason}; trying the other nodes`);
  }

  /** Backs off with jitter, because all clients of a node lose it at the same moment. */
  private retry(reason: string, code?: DownCode): void {
    const { options, retryMs } = this;
    this.retryMs = Math.min(retryMs * 2, options.timing?.longestRetryMs ?? MAX_RETRY_MS);
    // Schedule the round first, because the callback may close the link.
    this.setTimer(retryMs * (0.5 + Math.random() / 2), () => this.startRound());
    if (reason === this.lastReason) return;
    this.lastReason = reason;
    options.onDown(reason, code);
  }

  private setTimer(delayMs: number, callback: () => void): void {
    if (this.timer !== null) this.platform.timers.clearTimeout(this.timer);
    this.timer = this.platform.timers.setTimeout(callback, delayMs);
  }

  /** A closed link makes no more callbacks, and does not reconnect. */
  private async disconnect(): Promise<void> {
    const { link, timer } = this;
    this.link = null;
    this.timer = null;
    if (timer !== null) this.platform.timers.clearTimeout(timer);
    await link?.close();
  }
}

/** `reasons` has one entry for each URL. */
function describeFailures(urls: readonly string[], reasons: readonly string[]): string {
  const listed = urls.map(shownUrl).map((shown, node) => {
    const reason = reasons[node]!;
    return `(${node + 1}) ${reason.includes(shown) ? reason : `${shown}: ${reason}`}`;
  });
  return `cannot connect to any of the ${urls.length} broker nodes: ${listed.join('. ')}`;
}
