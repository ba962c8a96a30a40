/** Virtual time for a swarm of roles and real adapters. It yields to the event loop only when an adapter needs that. */

import { Schedule } from '../../../sim/world/schedule.ts';
import type { Clock, Timer } from '../../../src/runtime/ports.ts';

export const SECOND_MS = 1000;
export const MINUTE_MS = 60_000;

/** Far more than any exchange needs. Without a limit, a loop at one instant would hang the test. */
const MAX_EVENTS_PER_INSTANT = 10_000;

export class VirtualTime implements Clock {
  /** Waits until what an adapter has started is delivered. The default drains the promise queue. */
  flush = (): Promise<unknown> => new Promise((resolve) => process.nextTick(resolve));
  private readonly schedule = new Schedule();
  private needsFlush = false;

  nowMs(): number {
    return this.schedule.nowMs;
  }

  after(delayMs: number, act: () => void): void {
    this.schedule.after(delayMs, act);
  }

  readonly makeTimer = (fire: () => void): Timer => {
    let dueMs: number | null = null;
    return {
      set: (atMs) => {
        if (atMs === dueMs) return;
        dueMs = atMs;
        if (atMs === null) return;
        this.schedule.at(atMs, () => {
          if (dueMs !== atMs) return;
          dueMs = null;
          fire();
        });
      },
    };
  };

  /** For code that continues in promises or I/O callbacks after the timer fires. */
  readonly makeAsyncTimer = (fire: () => void): Timer =>
    this.makeTimer(() => {
      this.requestFlush();
      fire();
    });

  /** Time stands still until the next `flush` is over. */
  requestFlush(): void {
    this.needsFlush = true;
  }

  async pass(ms: number): Promise<void> {
    await this.run(ms, () => false);
  }

  /** Lets at most `ms` pass, and returns whether the condition came to hold. */
  async run(ms: number, isDone: () => boolean): Promise<boolean> {
    const { schedule } = this;
    const endMs = schedule.nowMs + ms;
    let instant = { atMs: schedule.nowMs, events: schedule.eventCount };
    const mustStop = (): boolean => {
      const { nowMs, eventCount } = schedule;
      if (nowMs !== instant.atMs) instant = { atMs: nowMs, events: eventCount };
      if (eventCount - instant.events > MAX_EVENTS_PER_INSTANT)
        throw new Error(`an alarm keeps ringing at ${nowMs} ms`);
      return this.needsFlush || isDone();
    };
    this.requestFlush();
    while (this.needsFlush) {
      this.needsFlush = false;
      await this.flush();
      schedule.run(endMs, mustStop);
    }
    return isDone();
  }

  /** Lets time pass until a promise that waits for a timer has settled. */
  async resolve<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const onSettled = (): void => {
      isSettled = true;
    };
    promise.then(onSettled, onSettled);
    for (let passedMs = 0; !isSettled && passedMs < MINUTE_MS; passedMs += 50) await this.pass(50);
    return promise;
  }
}
