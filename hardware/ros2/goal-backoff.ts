/**
 * Decides when an action whose server has not taken the last goal gets another.
 *
 * rosbridge never frees the client of a goal that finds no server or gets no answer, and about 200
 * of them make it unusable. But such a client lets it see the server, even behind a discovery
 * server. Roost therefore looks the server up, which is free, and sends goals ever more rarely.
 */

import type { Answer } from './service-calls.ts';

/** Why a goal did not run. Only one that was `refused` leaves no client behind. */
export type GoalFailure = 'refused' | 'no-server' | 'unanswered';

const STEADY_MS = 30_000;
const STEADY_BLIND_GOALS = 60;
const HOUR_MS = 3_600_000;

/** Starts at zero, and approaches half the sum of the earlier pauses. */
const growing = (count: number): number => 4000 * (1.5 ** count - 1);
const steady = (count: number): number => Math.min(STEADY_MS, growing(count));

/**
 * The pause after a failure, by the situation and the number of goals sent in it. Each situation
 * counts separately, so a server that appears after a long outage gets its goal immediately.
 */
const PAUSES_MS = {
  refused: steady,
  /** rosbridge finds the server. */
  listed: growing,
  /** rosbridge may have restarted, and lost the client through which it would see the server. */
  reconnected: growing,
  /** Neither goals nor lookups are answered. */
  hung: growing,
  /** Lookups fail, so only a goal can show the server's return. */
  blind: (count: number) => steady(count) * 1.5 ** Math.max(0, count - STEADY_BLIND_GOALS),
  /** These goals matter only if a future rosbridge frees its clients. */
  unlisted: (count: number) => STEADY_MS * (2 ** count - 1),
  /** The last goal is still waiting for the server, and keeps a thread of rosbridge busy. */
  awaited: (count: number) => HOUR_MS * 2 ** count,
  /** rosbridge has shown that it would find the server. */
  absent: (count: number) => 24 * HOUR_MS * 2 ** count,
} as const;

type Situation = keyof typeof PAUSES_MS;

export class GoalBackoff {
  private last: { failure: GoalFailure; atMs: number; isReconnected: boolean } | null = null;
  private readonly counts = new Map<Situation, number>();
  /** On this connection, rosbridge has discovered the server without a new goal. */
  private isDiscoverable = false;
  /** A lookup has missed the server since the last goal. */
  private wasUnlisted = false;

  /** Why the last goal did not run; null if it did. */
  get failure(): GoalFailure | null {
    return this.last?.failure ?? null;
  }

  /** No lookup could keep the next goal from being sent. */
  get isUninformed(): boolean {
    return this.last === null && !this.isDiscoverable;
  }

  get hasLeaked(): boolean {
    return this.failure !== null && this.failure !== 'refused';
  }

  /** Whether a lookup's answer shows that there is no server. */
  provesAbsence(listing: Answer): boolean {
    return listing === 'missing' && (this.isDiscoverable || this.hasLeaked);
  }

  /** Returns whether a goal may follow this answer to a lookup, and counts that goal. */
  admit(listing: Answer, nowMs: number): boolean {
    this.isDiscoverable ||= this.wasUnlisted && this.hasLeaked && typeof listing === 'object';
    if (this.last === null && this.provesAbsence(listing)) this.noteFailure('no-server', nowMs);
    if (this.last === null) return true;
    const situation = this.situationOf(listing);
    const count = this.counts.get(situation) ?? 0;
    const isDue = nowMs >= this.last.atMs + PAUSES_MS[situation](count);
    if (isDue) this.counts.set(situation, count + 1);
    this.wasUnlisted = !isDue && listing === 'missing';
    return isDue;
  }

  noteFailure(failure: GoalFailure, nowMs: number): void {
    this.last = { failure, atMs: nowMs, isReconnected: false };
  }

  /** A service of the server's node has answered, which no goal could have revealed. */
  noteNode(): void {
    this.isDiscoverable = true;
  }

  /** The server works. */
  reset(): void {
    this.last = null;
    this.counts.clear();
    this.wasUnlisted = false;
  }

  /** The counts remain, because rosbridge keeps its clients unless it has restarted. */
  disconnect(): void {
    this.isDiscoverable = false;
    this.wasUnlisted = false;
    if (this.last !== null) this.last.isReconnected = true;
  }

  private situationOf(listing: Answer): Situation {
    const { failure, isReconnected } = this.last!;
    if (listing === 'missing' && this.isDiscoverable) return 'absent';
    if (failure === 'refused') return 'refused';
    if (typeof listing === 'object') return 'listed';
    if (isReconnected) return 'reconnected';
    if (listing === 'none') return failure === 'unanswered' ? 'hung' : 'blind';
    return failure === 'unanswered' ? 'awaited' : 'unlisted';
  }
}
