/** Requests a URL regularly, for a service that raises an alarm when the requests stop. */

import { exchange, type HttpOptions } from './http.ts';
import type { Failure } from './outbox.ts';
import { failureOf } from './webhook.ts';

export interface PingTarget {
  readonly label: string;
  /** A ping carries no notification. */
  send(notification?: unknown, signal?: AbortSignal): Promise<Failure | null>;
}

interface PingerOptions {
  readonly log: { info(text: string): void; warn(text: string): void };
  /** A monotonic clock. */
  nowMs(): number;
}

/** A check that expects a ping every minute never sees a late one. */
const PING_EVERY_MS = 30_000;
/** Services ban clients that repeat a refused request. */
const AFTER_REFUSAL_MS = 2 * 60_000;

export function pingTarget(url: URL, label: string, http: HttpOptions): PingTarget {
  return {
    label,
    async send(_, signal) {
      const reply = await exchange(url, { method: 'GET', signal }, http);
      return 'reason' in reply ? reply : failureOf(reply, 'check the URL');
    },
  };
}

export class Pinger {
  private readonly target: PingTarget;
  private readonly options: PingerOptions;
  private readonly closing = new AbortController();
  private nextPingMs = Number.NEGATIVE_INFINITY;
  /** Why the last ping failed. */
  private reason: string | undefined;

  constructor(target: PingTarget, options: PingerOptions) {
    this.target = target;
    this.options = options;
  }

  /** Call about once a second. Never rejects. */
  async tick(): Promise<void> {
    const { log, nowMs } = this.options;
    const { signal } = this.closing;
    const startMs = nowMs();
    if (startMs < this.nextPingMs || signal.aborted) return;
    // A request times out before the next one is due.
    this.nextPingMs = startMs + PING_EVERY_MS;
    const failure = await this.target.send(undefined, signal);
    if (failure && failure.kind !== 'unavailable') this.nextPingMs = startMs + AFTER_REFUSAL_MS;
    if (signal.aborted || failure?.reason === this.reason) return;
    this.reason = failure?.reason;
    if (failure) log.warn(`cannot ping ${this.target.label}: ${failure.reason}`);
    else log.info(`${this.target.label} accepts pings again`);
  }

  async close(): Promise<void> {
    this.closing.abort();
  }
}
