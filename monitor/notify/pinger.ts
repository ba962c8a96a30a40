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

export function pinger(target: PingTarget, { log, nowMs }: PingerOptions) {
  const closing = new AbortController();
  const { signal } = closing;
  let nextPingMs = Number.NEGATIVE_INFINITY;
  /** Why the last ping failed. */
  let reason: string | undefined;
  return {
    /** Call about once a second. Never rejects. */
    async tick(): Promise<void> {
      const startMs = nowMs();
      if (startMs < nextPingMs || signal.aborted) return;
      // A request times out before the next one is due.
      nextPingMs = startMs + PING_EVERY_MS;
      const failure = await target.send(undefined, signal);
      if (failure && failure.kind !== 'unavailable') nextPingMs = startMs + AFTER_REFUSAL_MS;
      if (signal.aborted || failure?.reason === reason) return;
      reason = failure?.reason;
      if (failure) log.warn(`cannot ping ${target.label}: ${failure.reason}`);
      else log.info(`${target.label} accepts pings again`);
    },
    close: async (): Promise<void> => closing.abort(),
  };
}
