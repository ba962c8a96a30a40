/**
 * Virtual time: an event queue ordered by time, then by insertion.
 *
 * The binary heap uses parallel arrays, so an entry allocates nothing but its closure.
 */
import type { Timeline } from '../../src/radio/timeline.ts';

/**
 * This many events within this time mean that a run is stuck. Testing for a single instant would
 * miss a timer that is always due, because each wake-up adds a rounding margin.
 */
const STUCK = { events: 1_000_000, withinMs: 10 } as const;

export class Schedule implements Timeline {
  nowMs = 0;
  /** Number of events run so far. */
  eventCount = 0;
  private readonly times: number[] = [];
  private readonly orders: number[] = [];
  private readonly actions: (() => void)[] = [];
  private order = 0;
  private checkedAtMs = 0;

  /** Schedules `action` for `atMs`, or for now if that time has passed. */
  at(atMs: number, action: () => void): void {
    const { times, orders, actions } = this;
    // biome-ignore lint/complexity/useMathMinMax: NaN must not enter the heap.
    const timeMs = atMs > this.nowMs ? atMs : this.nowMs;
    this.order += 1;
    let index = times.length;
    times.push(timeMs);
    orders.push(this.order);
    actions.push(action);
    // A new entry comes after all others with the same time.
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (times[parent]! <= timeMs) break;
      this.move(parent, index);
      index = parent;
    }
    this.put(index, timeMs, this.order, action);
  }

  after(delayMs: number, action: () => void): void {
    this.at(this.nowMs + delayMs, action);
  }

  /** Runs `action` now, and then at every interval. */
  repeat(everyMs: number, action: () => void): void {
    action();
    this.after(everyMs, () => this.repeat(everyMs, action));
  }

  /** Runs all events up to `untilMs`, or until `stop` returns true. Throws if time is stuck. */
  run(untilMs: number, stop: () => boolean = () => false): void {
    while (this.runNext(untilMs, stop));
    if (!stop()) this.nowMs = Math.max(this.nowMs, untilMs);
  }

  /** Inside the loop of `run`, this code would be deoptimized at every call with a new `stop`. */
  private runNext(untilMs: number, stop: () => boolean): boolean {
    if (this.times.length === 0 || this.times[0]! > untilMs || stop()) return false;
    this.nowMs = this.times[0]!;
    this.eventCount += 1;
    if (this.eventCount % STUCK.events === 0) this.checkProgress();
    this.pop()();
    return true;
  }

  private checkProgress(): void {
    if (this.nowMs - this.checkedAtMs < STUCK.withinMs)
      throw new Error(`simulated time stopped advancing at ${this.nowMs} ms`);
    this.checkedAtMs = this.nowMs;
  }

  private pop(): () => void {
    const { times, orders, actions } = this;
    const first = actions[0]!;
    const timeMs = times.pop()!;
    const order = orders.pop()!;
    const action = actions.pop()!;
    const count = times.length;
    if (count === 0) return first;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= count) break;
      if (child + 1 < count && this.isBefore(child + 1, times[child]!, orders[child]!)) child += 1;
      if (!this.isBefore(child, timeMs, order)) break;
      this.move(child, index);
      index = child;
    }
    this.put(index, timeMs, order, action);
    return first;
  }

  private isBefore(index: number, timeMs: number, order: number): boolean {
    const own = this.times[index]!;
    return own < timeMs || (own === timeMs && this.orders[index]! < order);
  }

  private move(from: number, to: number): void {
    this.put(to, this.times[from]!, this.orders[from]!, this.actions[from]!);
  }

  private put(index: number, timeMs: number, order: number, action: () => void): void {
    this.times[index] = timeMs;
    this.orders[index] = order;
    this.actions[index] = action;
  }
}
