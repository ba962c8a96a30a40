/**
 * Events queued for the radio, ordered by importance to an operator and then by age.
 *
 * The queue is short, because events are stale after a long wait on a busy channel. When it is
 * full, the oldest of the least important events is dropped and counted, which explains the gap.
 */

import type { Priority } from '../../../../src/radio/transmit.ts';
import { rowOf, type WordTable } from '../../../../src/runtime/received.ts';
import type { EventName, TraceRecord } from '../../../../src/runtime/trace.ts';

export type ReportPriority = Exclude<Priority, 'command'>;

interface WaitingEvent {
  readonly record: TraceRecord;
  /** When the event was queued, on the report source's timeline. */
  readonly sinceMs: number;
  /** The event is an alarm that the state lists too, and the state is sent first. */
  readonly isInState?: boolean;
}

const MAX_EVENTS_WAITING = 32;

/** Lower numbers are sent first. Unlisted events have the default importance. */
const DEFAULT_IMPORTANCE = 2;
const IMPORTANCE: WordTable<EventName, number> = {
  alarm: 0,
  // The process is about to exit.
  stop: 0,
  boot: 1,
  enter: 1,
  exit: 1,
  leader: 1,
  mint: 1,
  // Also visible in the state, or useful only for debugging.
  body: 3,
  renew: 3,
  token: 3,
  refuse: 3,
  election: 3,
  // Long, sent by every waiting robot when the queue moves, and repeated by the state.
  waiting: 4,
};

function importanceOf({ record, isInState }: WaitingEvent): number {
  return isInState ? 1 : (rowOf(IMPORTANCE, record.event) ?? DEFAULT_IMPORTANCE);
}

function priorityOf(event: WaitingEvent): ReportPriority {
  return (['alarm', 'change'] as const)[importanceOf(event)] ?? 'routine';
}

export class EventQueue {
  /** The number of dropped events. */
  unsent = 0;
  /** In sending order. */
  private readonly waiting: WaitingEvent[] = [];

  get isEmpty(): boolean {
    return this.waiting.length === 0;
  }

  /** In sending order. */
  of(priority: ReportPriority): readonly WaitingEvent[] {
    return this.waiting.filter((event) => priorityOf(event) === priority);
  }

  push(event: WaitingEvent): void {
    const importance = importanceOf(event);
    const index = this.waiting.findIndex((other) => importanceOf(other) > importance);
    this.waiting.splice(index < 0 ? this.waiting.length : index, 0, event);
    if (this.waiting.length > MAX_EVENTS_WAITING) this.dropOne();
  }

  /** Removes the first `count` events of this priority. */
  take(priority: ReportPriority, count: number): void {
    this.waiting.splice(
      this.waiting.findIndex((event) => priorityOf(event) === priority),
      count,
    );
  }

  private dropOne(): void {
    const lowest = importanceOf(this.waiting.at(-1)!);
    const oldest = this.waiting.findIndex((event) => importanceOf(event) === lowest);
    this.waiting.splice(oldest, 1);
    this.unsent += 1;
  }
}
