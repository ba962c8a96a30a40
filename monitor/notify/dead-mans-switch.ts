/**
 * Keeps a message about the hub's failure scheduled on an ntfy topic, and postpones it while the
 * monitor runs. A planned stop cancels it.
 */

import type { Notification } from './notification.ts';
import type { NtfyTopic } from './ntfy.ts';
import type { Failure } from './outbox.ts';

export interface SwitchState {
  /** Counts the delivered messages. Each needs a new ID, because an update makes no sound. */
  readonly round: number;
  /** When the server will deliver the message, on its own clock. Null if none is scheduled. */
  readonly dueMs: number | null;
  /** The server cannot hold the message, and the owner has been told. */
  readonly isRejected: boolean;
}

export interface SwitchOptions {
  readonly topic: NtfyTopic;
  /** Names the target in messages. */
  readonly label: string;
  /** The same in every run on this hub, and a valid sequence ID. */
  readonly id: string;
  readonly saved: SwitchState | null;
  readonly log: { info(text: string): void; warn(text: string): void };
  save(state: SwitchState): void;
  /** A monotonic clock. */
  nowMs(): number;
  /** The message that is delivered after this much silence. */
  message(delayMs: number): Notification;
  /** The message was delivered, and the server can be reached again. */
  onBack(): void;
  onRejected(reason: string): void;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** This takes 72 of the 250 messages that ntfy.sh accepts from an IP address in a day. */
const RENEW_EVERY_MS = 20 * MINUTE_MS;
/** The message is postponed this long before it is due, so a shorter outage sends nothing. */
const MARGIN_MS = 10 * MINUTE_MS;
export const DELAY_MS = RENEW_EVERY_MS + MARGIN_MS;
/**
 * Without quota, the message could be neither postponed nor canceled. So before alarms can use up
 * the rest, it is postponed beyond the daily reset.
 */
const RESERVED_MESSAGES = 50;
const LONG_DELAY_MS = 25 * HOUR_MS;
/** ntfy looks for due messages every 10 s. */
const DELIVERY_MS = 20_000;
/** The `Date` header has whole seconds, and two clocks drift apart. */
const TOLERANCE_MS = 5000;
/** For a request in flight, and again for the cancellation. systemd allows a stop at least 10 s. */
const CLOSE_STEP_MS = 4000;

export class DeadMansSwitch {
  private readonly options: SwitchOptions;
  private readonly aborted = new AbortController();
  private state: SwitchState;
  /** A request got no answer, so the server may hold a message that `state` does not describe. */
  private isUnconfirmed = false;
  private isPaused = false;
  private isClosed = false;
  private running: Promise<void> | null = null;
  private nextStepMs = Number.NEGATIVE_INFINITY;
  private outage: { readonly sinceMs: number; readonly reason: string } | null = null;

  constructor(options: SwitchOptions) {
    this.options = options;
    this.state = options.saved ?? { round: 0, dueMs: null, isRejected: false };
  }

  /** Call about once a second. While `isPaused`, the owner may switch the hub off. Never rejects. */
  async tick(isPaused: boolean): Promise<void> {
    if (this.running !== null || this.isClosed) return;
    if (isPaused === this.isPaused && this.options.nowMs() < this.nextStepMs) return;
    this.isPaused = isPaused;
    this.running = this.step();
    await this.running;
    this.running = null;
  }

  /** Cancels the message, because this stop may be an update, a rollback or a removal. */
  async close(): Promise<void> {
    if (this.isClosed) return;
    this.isClosed = true;
    // A request in flight must not arrive after the cancellation.
    const timer = setTimeout(() => this.aborted.abort(), CLOSE_STEP_MS);
    await this.running;
    clearTimeout(timer);
    const failure = await this.cancel(AbortSignal.timeout(CLOSE_STEP_MS));
    if (failure === null) return;
    const { log, label } = this.options;
    log.warn(
      `${label} will report the hub as offline unless the monitor starts again: ${failure.reason}`,
    );
  }

  private get id(): string {
    return `${this.options.id}-${this.state.round}`;
  }

  private async step(): Promise<void> {
    const { signal } = this.aborted;
    const result = this.isPaused ? await this.cancel(signal) : await this.renew(signal);
    const isDone = result === null || typeof result === 'number';
    if (isDone) this.outage = null;
    const pauseMs = isDone ? (result ?? Number.POSITIVE_INFINITY) : this.noteFailure(result);
    this.nextStepMs = this.options.nowMs() + pauseMs;
  }

  /** Returns the time until the next check. The server's clock decides, so restarts cost nothing. */
  private async renew(signal: AbortSignal): Promise<number | Failure> {
    const quota = await this.options.topic.quota(signal);
    if ('reason' in quota) return quota;
    const leftMs = (this.state.dueMs ?? Number.NEGATIVE_INFINITY) - quota.atMs;
    if (this.state.dueMs !== null && leftMs <= 0) {
      // The news of the hub's return must not overtake the message.
      if (leftMs > -DELIVERY_MS) return DELIVERY_MS;
      const failure = this.isUnconfirmed ? await this.cancel(signal) : this.noteGone(quota.atMs);
      if (failure !== null) return failure;
    }
    const isShort = quota.remaining <= RESERVED_MESSAGES;
    const isDueSoon = leftMs <= (isShort ? DELAY_MS : MARGIN_MS) + TOLERANCE_MS;
    const isDueLate = !isShort && leftMs > DELAY_MS + TOLERANCE_MS;
    if (!isDueSoon && !isDueLate) return Math.min(leftMs - MARGIN_MS, RENEW_EVERY_MS);
    if (quota.remaining <= 0)
      return { kind: 'unavailable', reason: 'the daily message limit has been reached' };
    return (await this.schedule(isShort ? LONG_DELAY_MS : DELAY_MS, signal)) ?? RENEW_EVERY_MS;
  }

  private async schedule(delayMs: number, signal: AbortSignal): Promise<Failure | null> {
    const { topic, label, log, message, onRejected } = this.options;
    const answer = await topic.schedule(this.id, message(delayMs), delayMs, signal);
    if (!('reason' in answer)) {
      if (delayMs === LONG_DELAY_MS)
        log.warn(
          `${label} accepts few more messages today, so it may report a failed hub a day late`,
        );
      else if (this.state.dueMs === null || this.outage !== null)
        log.info(`${label} will report it if the hub fails`);
      this.isUnconfirmed = false;
      this.update({ dueMs: answer.atMs + delayMs, isRejected: false });
      return null;
    }
    if (answer.kind !== 'rejected') {
      this.isUnconfirmed ||= answer.kind === 'unavailable';
      return answer;
    }
    // An earlier message can no longer be postponed.
    await this.cancel(signal);
    if (!this.state.isRejected) {
      onRejected(answer.reason);
      this.update({ isRejected: true });
    }
    return answer;
  }

  private async cancel(signal: AbortSignal): Promise<Failure | null> {
    if (this.state.dueMs === null && !this.isUnconfirmed) return null;
    const answer = await this.options.topic.cancel(this.id, signal);
    // A server that cannot cancel a message holds none.
    if ('reason' in answer && answer.kind !== 'rejected') return answer;
    return this.noteGone('atMs' in answer ? answer.atMs : Number.NEGATIVE_INFINITY);
  }

  /** At `atMs` on the server's clock, the message had been either delivered or canceled. */
  private noteGone(atMs: number): null {
    const { round, dueMs } = this.state;
    const wasDelivered = dueMs !== null && atMs >= dueMs;
    if (wasDelivered) this.options.onBack();
    this.isUnconfirmed = false;
    this.update({ round: wasDelivered ? round + 1 : round, dueMs: null });
    return null;
  }

  /** Returns the pause before the next attempt. */
  private noteFailure({ kind, reason }: Failure): number {
    const { log, label, nowMs } = this.options;
    const action = this.isPaused ? 'cancel' : 'schedule';
    if (reason !== this.outage?.reason && !this.isClosed)
      log.warn(`cannot ${action} the message about a failed hub at ${label}: ${reason}`);
    this.outage = { sinceMs: this.outage?.sinceMs ?? nowMs(), reason };
    const lastedMs = nowMs() - this.outage.sinceMs;
    if (kind === 'unavailable') return Math.min(Math.max(lastedMs / 4, 15_000), 5 * MINUTE_MS);
    // Services ban clients that repeat a refused request.
    return kind === 'rejected' ? HOUR_MS : Math.min(Math.max(lastedMs, MINUTE_MS), HOUR_MS);
  }

  private update(changes: Partial<SwitchState>): void {
    this.state = { ...this.state, ...changes };
    this.options.save(this.state);
  }
}
