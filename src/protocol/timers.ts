/**
 * All timers of a member in one table. The next deadline is then a single lookup, and a process
 * that resumes after a freeze can find everything that it missed.
 */
import type { PadIndex } from './roster.ts';

/** The kinds of staggered answer (context.ts). */
export type AnswerName =
  | 'vote'
  | 'refusal'
  | 'admit'
  | 'hold'
  | 'have'
  | 'agree'
  | 'history'
  | 'copy'
  | 'moved'
  | 'recall';

export type ZoneTimer =
  // context.ts
  | 'save'
  // join.ts
  | 'hello'
  | 'introduce'
  | 'welcome'
  | 'forgotten'
  // follower.ts, election.ts
  | 'leader'
  | 'takeover'
  | 'answers'
  | 'reply'
  | 'votes'
  // leader.ts
  | 'beat'
  // membership.ts
  | 'roster'
  | 'news'
  | 'outside'
  // forks.ts
  | 'history'
  | 'fork'
  // roll-call.ts
  | 'roll-call'
  // service.ts
  | 'closed'
  // removals.ts
  | 'removals'
  // presence.ts
  | 'present';

export type PadTimer =
  // turn.ts, token.ts
  | 'request'
  | 'pass'
  | 'carry'
  | 'lost'
  // entry.ts
  | 'enter'
  | 'retry'
  | 'depart'
  | 'expire'
  | 'exit'
  // acceptor.ts
  | 'lease'
  | 'quarantine'
  | 'overdue'
  | 'revoke'
  | 'docking'
  | 'epoch'
  // mandate.ts
  | 'mandate'
  // leader.ts
  | 'holder';

type Name = ZoneTimer | PadTimer | `answer-${AnswerName}`;

/** A timer's name, followed by its pad if it has one: `enter/0`. */
export type TimerKey = ZoneTimer | `answer-${AnswerName}` | `${Name}/${PadIndex}`;

/** The timers that wait for another member's frame. No lease depends on one of them (S1). */
const PAUSABLE: ReadonlySet<string> = new Set<Name>([
  ...(['hello', 'introduce', 'forgotten', 'roster', 'news', 'roll-call'] as const),
  ...(['leader', 'takeover', 'answers', 'reply', 'votes'] as const),
  ...(['request', 'pass', 'carry', 'retry', 'epoch', 'holder'] as const),
  ...(['removals', 'revoke', 'docking', 'answer-moved'] as const),
  ...(['answer-vote', 'answer-refusal', 'answer-admit', 'answer-have'] as const),
  ...(['answer-agree', 'answer-history', 'answer-copy'] as const),
]);
const pausableKeys = new Set(PAUSABLE);

/** Whether the timer pauses while the network is busy (congestion.ts). */
export function isPausable(key: TimerKey): boolean {
  return pausableKeys.has(key);
}

/** Interned keys by name and pad. A newly built string would be hashed again at each lookup. */
const keysOfPads = new Map<Name, TimerKey[]>();

export function timerKey(name: Name, pad: PadIndex | undefined): TimerKey {
  if (pad === undefined) return name as ZoneTimer;
  let keys = keysOfPads.get(name);
  if (!keys) {
    keys = [];
    keysOfPads.set(name, keys);
  }
  if (keys[pad] === undefined) {
    keys[pad] = `${name}/${pad}`;
    if (PAUSABLE.has(name)) pausableKeys.add(keys[pad]);
  }
  return keys[pad];
}

/** A parsed timer key: a zone timer, or a timer of one pad. */
type ParsedTimerKey =
  | { readonly timer: ZoneTimer; readonly pad: null }
  | { readonly timer: PadTimer; readonly pad: PadIndex };

const parsedKeys = new Map<TimerKey, ParsedTimerKey>();

export function parseTimerKey(key: TimerKey): ParsedTimerKey {
  let parsed = parsedKeys.get(key);
  if (!parsed) {
    parsed = splitKey(key);
    parsedKeys.set(key, parsed);
  }
  return parsed;
}

function splitKey(key: TimerKey): ParsedTimerKey {
  const [timer, pad] = key.split('/');
  return pad === undefined
    ? { timer: timer as ZoneTimer, pad: null }
    : { timer: timer as PadTimer, pad: Number(pad) };
}

/**
 * The timer table. It caches the earliest deadline, because the member reads that for every frame
 * and the table changes far less often.
 */
export class Timers<Key extends string = TimerKey> {
  /** Every beat moves a timer, which a mutable entry allows without an allocation. */
  private readonly table = new Map<Key, { atMs: number }>();
  /** Infinity for an empty table; NaN if the cache is invalid. */
  private earliestMs = Number.POSITIVE_INFINITY;

  get(key: Key): number | undefined {
    return this.table.get(key)?.atMs;
  }

  has(key: Key): boolean {
    return this.table.has(key);
  }

  set(key: Key, atMs: number): void {
    const timer = this.table.get(key);
    if (atMs <= this.earliestMs) this.earliestMs = atMs;
    else if (timer && timer.atMs === this.earliestMs) this.earliestMs = Number.NaN;
    if (timer) timer.atMs = atMs;
    else this.table.set(key, { atMs });
  }

  delete(key: Key): void {
    const before = this.table.get(key);
    if (before === undefined) return;
    this.table.delete(key);
    if (before.atMs === this.earliestMs) this.earliestMs = Number.NaN;
  }

  postpone(byMs: number, isAffected: (key: Key) => boolean): void {
    for (const [key, { atMs }] of this.table) if (isAffected(key)) this.set(key, atMs + byMs);
  }

  /** Whether any timer is due at `nowMs`. */
  isDue(nowMs: number): boolean {
    return this.earliest() <= nowMs;
  }

  /** The timers that are due at `nowMs`. */
  due(nowMs: number): Key[] {
    return [...this.table].filter(([, { atMs }]) => atMs <= nowMs).map(([key]) => key);
  }

  /** The earliest deadline in milliseconds, or null. */
  nextDeadlineMs(): number | null {
    const earliestMs = this.earliest();
    return earliestMs === Number.POSITIVE_INFINITY ? null : earliestMs;
  }

  /** Removes and returns the earliest timer that is due at `nowMs`; null if none is. */
  takeDue(nowMs: number): Key | null {
    const earliestMs = this.earliest();
    if (earliestMs > nowMs || earliestMs === Number.POSITIVE_INFINITY) return null;
    for (const [key, { atMs }] of this.table) {
      if (atMs !== earliestMs) continue;
      this.delete(key);
      return key;
    }
    return null;
  }

  private earliest(): number {
    if (!Number.isNaN(this.earliestMs)) return this.earliestMs;
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const { atMs } of this.table.values()) if (atMs < earliestMs) earliestMs = atMs;
    this.earliestMs = earliestMs;
    return earliestMs;
  }
}
