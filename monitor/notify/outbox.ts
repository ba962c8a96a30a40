/**
 * Delivers notifications to one target, in order and one at a time, with retries. Each target has
 * its own outbox, so one that is down never delays another.
 */

import { plural } from '../../src/common/format.ts';
import { type Notification, withDelay } from './notification.ts';

export interface Target {
  /** Names the target in messages. Contains no secret. */
  readonly label: string;
  /** Resolves within a bounded time, with null on success. */
  send(notification: Notification, signal?: AbortSignal): Promise<Failure | null>;
}

export interface Failure {
  /** Contains no secret. */
  readonly reason: string;
  readonly kind: keyof typeof RETRY_FOR_MS;
  /** The pause that the receiver asked for. At most an hour is granted. */
  readonly retryAfterMs?: number | undefined;
}

export interface SavedOutbox {
  readonly queue: readonly Notification[];
  readonly lost: number;
}

interface OutboxOptions {
  readonly target: Target;
  readonly saved?: SavedOutbox | undefined;
  readonly log: { info(text: string): void; warn(text: string): void };
  /** A monotonic clock. */
  nowMs(): number;
  wallMs(): number;
  /** Creates the notification that replaces `lost` undelivered ones. */
  summarize(lost: number): Notification;
  /** Called when `saved` has changed. */
  onChange(): void;
}

interface Queued {
  readonly notification: Notification;
  readonly queuedMs: number;
}

/** Consecutive failures. */
interface Outage {
  readonly sinceMs: number;
  kind: Failure['kind'];
  kindSinceMs: number;
  /** The reason that was logged last. */
  reason: string;
  loggedMs: number;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** How long a notification is retried, by the kind of its last failure. */
const RETRY_FOR_MS = {
  unavailable: 24 * HOUR_MS,
  // A proxy may also answer 404 or 403 while the service behind it restarts.
  misconfigured: 5 * MINUTE_MS,
  /** The receiver refuses this notification, which must not hold up the next. */
  rejected: 0,
} as const;

const MIN_PAUSE_MS = 1000;
const MAX_PAUSE_MS = 5 * MINUTE_MS;
const MAX_QUEUED = 20;

export class Outbox {
  private readonly options: OutboxOptions;
  private readonly queue: Queued[];
  private readonly closing = new AbortController();
  /** Notifications that were dropped since the last summary was delivered. */
  private lost: number;
  private isSending = false;
  private nextAttemptMs = Number.NEGATIVE_INFINITY;
  private nextSummaryMs = Number.NEGATIVE_INFINITY;
  private outage: Outage | null = null;

  constructor(options: OutboxOptions) {
    const { saved, nowMs, wallMs } = options;
    this.options = options;
    this.lost = saved?.lost ?? 0;
    this.queue = (saved?.queue ?? []).map((notification) => ({
      notification,
      queuedMs: nowMs() - Math.max(0, wallMs() - notification.atMs),
    }));
  }

  get saved(): SavedOutbox {
    return { queue: this.queue.map(({ notification }) => notification), lost: this.lost };
  }

  add(notification: Notification): void {
    this.queue.push({ notification, queuedMs: this.options.nowMs() });
    // The first one stays: it may be in flight, and it tells how the trouble began.
    if (this.queue.length > MAX_QUEUED) this.drop(1, `more than ${MAX_QUEUED} are waiting`);
  }

  /** Starts an attempt if one is due. Call about once a second. */
  tick(): void {
    const nowMs = this.options.nowMs();
    if (this.isSending || this.closing.signal.aborted || nowMs < this.nextAttemptMs) return;
    const [first] = this.queue;
    if (first !== undefined) void this.sendQueued(first);
    else if (this.lost > 0 && nowMs >= this.nextSummaryMs) void this.sendSummary();
  }

  /** Aborts an attempt in flight. Its notification stays in `saved`. */
  close(): void {
    this.closing.abort();
  }

  private async sendQueued({ notification, queuedMs }: Queued): Promise<void> {
    const { nowMs, onChange } = this.options;
    const failure = await this.attempt(withDelay(notification, nowMs() - queuedMs));
    if (this.closing.signal.aborted) return;
    if (failure === null) this.queue.shift();
    else {
      // A short limit counts from the first failure of its kind, not from an earlier outage.
      const sinceMs = failure.kind === 'unavailable' ? queuedMs : this.outage!.kindSinceMs;
      if (nowMs() - Math.max(sinceMs, queuedMs) < RETRY_FOR_MS[failure.kind]) return;
      this.drop(0, failure.reason);
    }
    onChange();
  }

  /** A summary describes the present, so it is not queued. It is tried once an hour. */
  private async sendSummary(): Promise<void> {
    const { nowMs, summarize, onChange } = this.options;
    const { lost } = this;
    this.nextSummaryMs = nowMs() + HOUR_MS;
    if ((await this.attempt(summarize(lost))) !== null) return;
    this.lost -= lost;
    onChange();
  }

  private async attempt(notification: Notification): Promise<Failure | null> {
    const { target, log, nowMs } = this.options;
    this.isSending = true;
    const failure = await send(target, notification, this.closing.signal);
    this.isSending = false;
    if (this.closing.signal.aborted) return failure;
    if (failure !== null) this.noteFailure(failure);
    else {
      log.info(`notification sent to ${target.label}: ${notification.title}`);
      this.outage = null;
      this.nextSummaryMs = nowMs();
    }
    return failure;
  }

  private noteFailure({ reason, kind, retryAfterMs = 0 }: Failure): void {
    const { target, log } = this.options;
    const nowMs = this.options.nowMs();
    this.outage ??= { sinceMs: nowMs, kind, kindSinceMs: nowMs, reason: '', loggedMs: nowMs };
    const { outage } = this;
    if (kind !== outage.kind) Object.assign(outage, { kind, kindSinceMs: nowMs });
    const pauseMs = Math.min(Math.max(backoffMs(outage, nowMs), MIN_PAUSE_MS), MAX_PAUSE_MS);
    this.nextAttemptMs = nowMs + Math.max(pauseMs, Math.min(retryAfterMs, HOUR_MS));
    if (reason === outage.reason && nowMs - outage.loggedMs < HOUR_MS) return;
    Object.assign(outage, { reason, loggedMs: nowMs });
    log.warn(notifyFailureText(target.label, reason, this.queue.length));
  }

  private drop(index: number, why: string): void {
    const { target, log } = this.options;
    const [dropped] = this.queue.splice(index, 1);
    this.lost += 1;
    log.warn(`dropped a notification for ${target.label} (${why}): ${dropped!.notification.title}`);
  }
}

function backoffMs({ kind, sinceMs }: Outage, nowMs: number): number {
  const lastedMs = nowMs - sinceMs;
  switch (kind) {
    case 'unavailable':
      // A notification is at most a quarter later than needed.
      return lastedMs / 4;
    case 'misconfigured':
      // Services ban clients that repeat a refused request, so retries follow at 1 and 5 minutes.
      return Math.max(MINUTE_MS, lastedMs * 4);
    case 'rejected':
      return 0;
  }
}

/** Starting a process can throw, as when memory is short. The error's text may contain a secret. */
async function send(
  target: Target,
  notification: Notification,
  signal: AbortSignal,
): Promise<Failure | null> {
  try {
    return await target.send(notification, signal);
  } catch (error) {
    const { code = 'unknown error' } = error as NodeJS.ErrnoException;
    return { kind: 'unavailable', reason: `the attempt could not be started (${code})` };
  }
}

export function notifyFailureText(label: string, reason: string, waiting: number): string {
  return `cannot notify ${label}: ${reason} (${plural(waiting, 'notification')} queued)`;
}
