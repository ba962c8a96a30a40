/**
 * Schedules a member's retained state: immediately after an urgent change, within a byte budget
 * after a minor one, and periodically without any. Each publication restarts both waits.
 */

import { startInterval, type Timers } from '../platform/timer.ts';
import { type Change, FLAP_DECAY_MS, StateChanges } from './state-changes.ts';

/** A connected member publishes its state at least this often. */
export const STATE_REFRESH_MS = 30_000;
/** A state is out of date after this time: three refreshes in a row are missing. */
export const STATE_EXPIRY_MS = 3.5 * STATE_REFRESH_MS;
/** The minimum time between two states: fast enough to look live, without flooding. */
const GAP_MS = 100;
/** 6 MB a day. The rest of a robot's 10 MB is for urgent changes, events and MQTT itself. */
const BUDGET_BYTES_PER_SECOND = 70;

interface StatePublisherOptions {
  readonly id: string;
  readonly timers: Timers;
  /** A shorter refresh than `STATE_REFRESH_MS`, which applies as far as the budget allows. */
  readonly preferredRefreshMs: number;
  /** Overrides `STATE_REFRESH_MS`. */
  readonly refreshMs?: number | undefined;
  /** Publishes a state, given as JSON. Returns the bytes sent, or null if the link dropped it. */
  readonly send: (state: string) => number | null;
  readonly isUp: () => boolean;
}

export class StatePublisher {
  private readonly options: StatePublisherOptions;
  private readonly changes: StateChanges;
  private readonly stopDecay: () => void;
  private newest: string | null = null;
  /** The most pressing change since the last publication. */
  private pending: Change = 'none';
  /** The last publication has used up the budget for now. */
  private isOverBudget = false;
  private gapTimer: unknown = null;
  /** Runs until the budget allows another state, and then until the refresh. */
  private timer: unknown = null;

  constructor(options: StatePublisherOptions) {
    this.options = options;
    this.changes = new StateChanges(options.id);
    this.stopDecay = startInterval(options.timers, () => this.changes.decay(), FLAP_DECAY_MS);
  }

  /** `json` is `state` as JSON. With `isAwaited`, an urgent change does not wait for the gap. */
  update(state: object, json: string, isAwaited = false): void {
    this.newest = json;
    const change = this.changes.compare(state);
    if (change !== 'none' && this.pending !== 'urgent') this.pending = change;
    if (isAwaited && this.pending === 'urgent') this.publish();
    else if (change === 'urgent' || (change === 'minor' && !this.isOverBudget)) this.publishSoon();
  }

  /** Publishes the newest state now, whether or not it has changed. */
  publish(): void {
    const { send, isUp, timers } = this.options;
    if (this.newest === null) return;
    const bytes = send(this.newest);
    if (bytes === null) {
      this.pending = 'urgent';
      // Retry if the link is congested. If it is down, the next connect publishes the state.
      if (isUp()) this.publishSoon();
      return;
    }
    this.pending = 'none';
    if (this.timer !== null) timers.clearTimeout(this.timer);
    this.planNext(bytes);
  }

  /** Publishes any pending change, and stops. */
  close(): void {
    if (this.pending !== 'none') this.publish();
    this.newest = null;
    this.stopDecay();
    for (const timer of [this.gapTimer, this.timer])
      if (timer !== null) this.options.timers.clearTimeout(timer);
  }

  private planNext(bytes: number): void {
    const { timers, preferredRefreshMs, refreshMs = STATE_REFRESH_MS } = this.options;
    const budgetMs = Math.min(refreshMs, Math.ceil((1000 * bytes) / BUDGET_BYTES_PER_SECOND));
    const idleMs = Math.max(0, Math.min(refreshMs, preferredRefreshMs) - budgetMs);
    const onBudget = () => {
      this.isOverBudget = false;
      if (this.pending !== 'none' || idleMs === 0) this.publish();
      else this.timer = timers.setTimeout(() => this.publish(), idleMs, { unref: true });
    };
    this.isOverBudget = true;
    this.timer = timers.setTimeout(onBudget, budgetMs, { unref: true });
  }

  private publishSoon(): void {
    this.gapTimer ??= this.options.timers.setTimeout(() => {
      this.gapTimer = null;
      if (this.pending !== 'none') this.publish();
    }, GAP_MS);
  }
}
