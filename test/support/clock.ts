/**
 * Virtual time for tests, on the simulator's event queue. Code that continues in promises or I/O
 * callbacks needs turns of the event loop, so time stands still while the clock flushes them.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { Schedule } from '../../sim/world/schedule.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { Clock, Timer } from '../../src/runtime/ports.ts';

export const SECOND_MS = 1000;
export const MINUTE_MS = 60_000;

/** Far more than any exchange needs. Without a limit, a loop at one instant would hang the test. */
const MAX_EVENTS_PER_INSTANT = 10_000;
const POLL_MS = 5;

type Flush = () => Promise<unknown>;

/** A tick that is requested from a microtask runs once the microtask queue is empty. */
export const drainPromises: Flush = () => new Promise((resolve) => process.nextTick(resolve));
/** Bytes take several turns to pass a real socket or pipe. */
export const passIo: Flush = async () => {
  for (let turn = 0; turn < 4; turn++) await nextTurn();
};

export class FakeClock implements Clock {
  /** Waits until what the code under test has started is delivered. */
  flush: Flush;
  readonly schedule = new Schedule();
  /** The same time, for code that takes a `Timeline`. */
  readonly timeline: Timeline;
  private readonly timers = new Set<{ dueMs: number | null }>();
  private readonly isOnDemand: boolean;
  private needsFlush = false;
  /** The events that need no flush: those before the last one, and those of timers that have moved. */
  private flushedEvents = 0;
  private frozenUntilMs = 0;

  /** By default, it flushes after every event. */
  constructor(flush = passIo, { isOnDemand = false } = {}) {
    this.flush = flush;
    this.isOnDemand = isOnDemand;
    const clock = this;
    this.timeline = {
      get nowMs() {
        return clock.nowMs();
      },
      at: (atMs, act) => this.makeAsyncTimer(act).set(atMs),
    };
  }

  /** Much faster, for code without real I/O: one turn settles all of its promises and ticks. */
  static withoutIo(): FakeClock {
    return new FakeClock(nextTurn);
  }

  /** For hours of virtual time: it flushes only after `requestFlush` and an asynchronous timer. */
  static onDemand(): FakeClock {
    return new FakeClock(drainPromises, { isOnDemand: true });
  }

  nowMs(): number {
    return Math.max(this.schedule.nowMs, this.frozenUntilMs);
  }

  /** How many timers are set: none, when everything is closed. */
  get pending(): number {
    return this.timers.size;
  }

  after(delayMs: number, act: () => void): void {
    this.schedule.at(this.nowMs() + delayMs, act);
  }

  readonly makeTimer = (fire: () => void): Timer => {
    const timer: { dueMs: number | null } = { dueMs: null };
    const set = (atMs: number | null): void => {
      if (atMs === timer.dueMs) return;
      timer.dueMs = atMs;
      if (atMs === null) return void this.timers.delete(timer);
      this.timers.add(timer);
      this.schedule.at(atMs, () => {
        if (timer.dueMs !== atMs) return void this.flushedEvents++;
        set(null);
        fire();
      });
    };
    return { set };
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
    if (!this.isOnDemand) await this.flush();
  }

  /** Lets at most `ms` pass, and returns whether the condition came to hold. */
  async run(ms: number, isDone: () => boolean): Promise<boolean> {
    const { schedule } = this;
    const endMs = this.nowMs() + ms;
    let instant = { atMs: schedule.nowMs, events: schedule.eventCount };
    const mustStop = (): boolean => {
      const { nowMs, eventCount } = schedule;
      if (nowMs !== instant.atMs) instant = { atMs: nowMs, events: eventCount };
      if (eventCount - instant.events > MAX_EVENTS_PER_INSTANT)
        throw new Error(`a timer keeps firing at ${nowMs} ms`);
      if (!this.isOnDemand && eventCount > this.flushedEvents) this.requestFlush();
      return this.needsFlush || isDone();
    };
    this.requestFlush();
    while (this.needsFlush) {
      this.needsFlush = false;
      this.flushedEvents = schedule.eventCount;
      await this.flush();
      schedule.run(endMs, mustStop);
    }
    return isDone();
  }

  /** Lets time pass until the next timer has fired. */
  async fireNext(): Promise<void> {
    if (this.pending === 0) throw new Error('no timer is set');
    await this.pass(Math.max(0, this.nextDueMs() - this.nowMs()));
  }

  /** The process stands still for so long. Afterwards, the timers that are due fire late, in order. */
  async freeze(ms: number): Promise<void> {
    await this.flush();
    this.frozenUntilMs = this.nowMs() + ms;
    await this.pass(0);
  }

  /** Lets time pass until the condition holds, for a minute at most. Real I/O may fulfill it. */
  async until(what: string, condition: () => boolean): Promise<void> {
    for (let passedMs = 0; passedMs < MINUTE_MS; passedMs += POLL_MS) {
      if (condition()) return;
      const endMs = this.nowMs() + POLL_MS;
      // Without real I/O, nothing can happen before the next timer.
      if (this.flush === nextTurn && passedMs > 0 && this.nextDueMs() > endMs)
        this.schedule.run(endMs);
      else await this.pass(POLL_MS);
    }
    throw new Error(`not within a minute: ${what}`);
  }

  /** Lets time pass in small steps until a device has opened, or failed to. */
  async opened<T>(opening: Promise<T>): Promise<T> {
    await this.until('it has opened', watch(opening));
    return opening;
  }

  /** Lets time pass until a promise that waits for a timer has settled. */
  async resolve<T>(promise: Promise<T>): Promise<T> {
    const isSettled = watch(promise);
    for (let passedMs = 0; !isSettled() && passedMs < MINUTE_MS; passedMs += 50)
      await this.pass(50);
    return promise;
  }

  private nextDueMs(): number {
    return Math.min(...this.timers.values().map(({ dueMs }) => dueMs!));
  }
}

/** Returns a function that tells whether the promise has settled. */
export function watch(promise: Promise<unknown>): () => boolean {
  let isSettled = false;
  const onSettled = (): void => {
    isSettled = true;
  };
  promise.then(onSettled, onSettled);
  return () => isSettled;
}
