/**
 * A Timeline in real time: a sorted list of callbacks, and one timer for the earliest.
 *
 * The timer is accurate to a few milliseconds. All callbacks that are due by then run together,
 * ordered by time and then by insertion.
 */

import { performance } from 'node:perf_hooks';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { Clock } from '../../src/runtime/ports.ts';
import { clockTimer, type Timers } from './timer.ts';

interface RealTimeline extends Timeline {
  /** Cancels all pending and future callbacks. */
  close(): void;
}

interface ScheduledCall {
  readonly atMs: number;
  readonly act: () => void;
}

const machineClock: Clock = { nowMs: () => performance.now() };

/**
 * The default clock counts milliseconds since the process started. `at` never runs its callback
 * synchronously, and a pending callback keeps the process alive.
 */
export function realTimeline(clock: Clock = machineClock, timers?: Timers): RealTimeline {
  /** The earliest entry is last, where removing it moves no others. */
  const entries: ScheduledCall[] = [];
  let closed = false;

  const arm = () => timer.set(closed ? null : (entries.at(-1)?.atMs ?? null));
  const fire = () => {
    const nowMs = clock.nowMs();
    // A callback scheduled in the past waits for the next round, so it cannot block the loop.
    const due: ScheduledCall[] = [];
    while (entries.length > 0 && entries.at(-1)!.atMs <= nowMs) due.push(entries.pop()!);
    try {
      while (due.length > 0 && !closed) due.shift()!.act();
    } finally {
      // If a callback throws, the remaining ones stay scheduled.
      entries.push(...due.reverse());
      arm();
    }
  };
  const timer = clockTimer(clock, fire, timers);

  return {
    get nowMs() {
      return clock.nowMs();
    },
    at(atMs, act) {
      if (closed) return;
      entries.splice(insertionIndex(entries, atMs), 0, { atMs, act });
      if (entries.at(-1)!.act === act) arm();
    },
    close() {
      closed = true;
      entries.length = 0;
      arm();
    },
  };
}

/** Entries are in descending time order. A new one goes before all earlier or simultaneous ones. */
function insertionIndex(entries: readonly ScheduledCall[], atMs: number): number {
  let low = 0;
  let high = entries.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (entries[middle]!.atMs > atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}
