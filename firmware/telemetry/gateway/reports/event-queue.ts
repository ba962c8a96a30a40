/**
 * Events queued for the radio, ordered by importance to an operator and then by age.
 *
 * The queue is short, because events are stale after a long wait on a busy channel. When it is
 * full, the oldest of the least important events is dropped and counted, which explains the gap.
 */

import { rowOf, type WordTable } from '../../../../src/runtime/received.ts';
import type { EventName, TraceRecord } from '../../../../src/runtime/trace.ts';

interface WaitingEvent {
  readonly record: TraceRecord;
  /** When the event was queued, on the report source's timeline. */
  readonly sinceMs: number;
}

const MAX_EVENTS_WAITING = 32;

/** Lower numbers are sent first. Unlisted events have the default importance. */
const DEFAULT_IMPORTANCE = 1;
const IMPORTANCE: WordTable<EventName, number> = {
  alarm: 0,
  boot: 0,
  stop: 0,
  enter: 0,
  exit: 0,
  leader: 0,
  mint: 0,
  // Also visible in the state, or useful only for debugging.
  body: 2,
  renew: 2,
  token: 2,
  refuse: 2,
  election: 2,
  // Long, sent by every waiting robot when the queue moves, and repeated by the state.
  waiting: 3,
};

function importanceOf({ record }: WaitingEvent): number {
  return rowOf(IMPORTANCE, record.event) ?? DEFAULT_IMPORTANCE;
}

export class EventQueue {
  /** The number of dropped events. */
  unsent = 0;
  /** In sending order. */
  private readonly waiting: WaitingEvent[] = [];

  get first(): WaitingEvent | undefined {
    return this.waiting[0];
  }

  /** Whether the first event takes priority over a state report. */
  get isUrgent(): boolean {
    const { first } = this;
    return first !== undefined && importanceOf(first) === 0;
  }

  /** In sending order. */
  get all(): readonly WaitingEvent[] {
    return this.waiting;
  }

  push(event: WaitingEvent): void {
    const importance = importanceOf(event);
    const index = this.waiting.findIndex((other) => importanceOf(other) > importance);
    this.waiting.splice(index < 0 ? this.waiting.length : index, 0, event);
    if (this.waiting.length > MAX_EVENTS_WAITING) this.dropOne();
  }

  /** Removes and returns the first `count` events. */
  take(count: number): readonly WaitingEvent[] {
    return this.waiting.splice(0, count);
  }

  private dropOne(): void {
    const lowest = importanceOf(this.waiting.at(-1)!);
    const oldest = this.waiting.findIndex((event) => importanceOf(event) === lowest);
    this.waiting.splice(oldest, 1);
    this.unsent += 1;
  }
}
