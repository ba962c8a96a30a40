/**
 * Replaces a thread's timers and clocks. The library follows each function's timers by their
 * asynchronous context, which the packages for fake timers do not keep.
 */

/// <reference lib="esnext.temporal" />

import { AsyncResource } from 'node:async_hooks';
import os from 'node:os';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { promisify } from 'node:util';

type Callback = (...args: unknown[]) => void;
type Options = { readonly signal?: AbortSignal | undefined };

/** An endless chain of immediates must not stop the time. */
const IMMEDIATE_MS = 0.1;
const MAX_DELAY_MS = 2 ** 31 - 1;

/** In the order of their creation, which decides between equal times. */
const pending = new Set<VirtualTimer>();
let readClock: () => number;

class VirtualTimer extends AsyncResource {
  dueMs = 0;
  _destroyed = false;
  private isReferenced = true;
  private readonly callback: () => void;
  private readonly delayMs: number;
  private readonly repeats: boolean;

  constructor(callback: () => void, delayMs: number, repeats = false) {
    super(delayMs < 1 ? 'VirtualImmediate' : 'VirtualTimeout', { requireManualDestroy: true });
    this.callback = callback;
    this.delayMs = delayMs;
    this.repeats = repeats;
    this.refresh();
  }

  fire(): void {
    if (this.repeats) this.refresh();
    else pending.delete(this);
    this.runInAsyncScope(this.callback);
    if (!pending.has(this)) this.close();
  }

  refresh(): this {
    this.dueMs = readClock() + this.delayMs;
    pending.add(this);
    return this;
  }

  close(): this {
    pending.delete(this);
    if (!this._destroyed) this.emitDestroy();
    this._destroyed = true;
    return this;
  }

  ref = (): this => Object.assign(this, { isReferenced: true });
  unref = (): this => Object.assign(this, { isReferenced: false });
  hasRef = (): boolean => this.isReferenced;
  [Symbol.toPrimitive] = (): number => this.asyncId();
  [Symbol.dispose] = (): unknown => this.close();
}

export function nextTimer(): { readonly dueMs: number; fire(): void } | undefined {
  let first: VirtualTimer | undefined;
  for (const timer of pending) if (!first || timer.dueMs < first.dueMs) first = timer;
  return first;
}

function clear(timer: unknown): void {
  if (timer instanceof VirtualTimer) timer.close();
  else for (const other of pending) if (other.asyncId() === Number(timer)) other.close();
}

function delayOf(ms: unknown): number {
  return Number(ms) >= 1 && Number(ms) <= MAX_DELAY_MS ? Math.trunc(Number(ms)) : 1;
}

function wait<Value>(delayMs: number, value: Value, { signal }: Options = {}): Promise<Value> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      timer.close();
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    const timer = new VirtualTimer(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, delayMs);
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

function replaceTimers(): void {
  const sleep = (ms: unknown, value?: unknown, options?: Options) =>
    wait(delayOf(ms), value, options);
  const next = (value?: unknown, options?: Options) => wait(IMMEDIATE_MS, value, options);
  const timeout =
    (repeats: boolean) =>
    (callback: Callback, ms?: unknown, ...args: unknown[]) =>
      new VirtualTimer(callback.bind(undefined, ...args), delayOf(ms), repeats);
  const immediate = (callback: Callback, ...args: unknown[]) =>
    new VirtualTimer(callback.bind(undefined, ...args), IMMEDIATE_MS);
  for (const owner of [globalThis, timers])
    Object.assign(owner, {
      setTimeout: Object.assign(timeout(false), { [promisify.custom]: sleep }),
      setInterval: timeout(true),
      setImmediate: Object.assign(immediate, { [promisify.custom]: next }),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
    });
  Object.assign(promises, {
    setTimeout: sleep,
    setImmediate: next,
    async *setInterval(ms: unknown, value?: unknown, options?: Options) {
      for (;;) yield await sleep(ms, value, options);
    },
  });
  Object.assign(promises.scheduler, {
    wait: (ms: unknown, options?: Options) => sleep(ms, undefined, options),
    yield: () => next(),
  });
  // Node.js does not count the timer of such a signal as the caller's.
  const outside = AsyncResource.bind((start: () => unknown) => start());
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    outside(() => new VirtualTimer(() => controller.abort(reason), delayOf(ms)));
    return controller.signal;
  };
}

function replaceClocks(epochMs: number): void {
  const startMs = readClock();
  const now = (): number => Math.floor(epochMs + readClock());
  const RealDate = Object.assign(Date, { now });
  globalThis.Date = new Proxy(RealDate, {
    construct: (date, args, target) =>
      Reflect.construct(date, args.length > 0 ? args : [now()], target),
    apply: () => new RealDate(now()).toString(),
  });
  const zoned = (zone = Temporal.Now.timeZoneId()) =>
    Temporal.Now.instant().toZonedDateTimeISO(zone);
  Object.assign(Temporal.Now, {
    instant: () => Temporal.Instant.fromEpochMilliseconds(now()),
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: string) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: string) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: string) => zoned(zone).toPlainTime(),
  });
  performance.now = () => readClock() - startMs;
  Object.defineProperty(performance, 'timeOrigin', { value: epochMs + startMs });
  const hrtime = ([seconds, nanoseconds] = [0, 0]): [number, number] => {
    const total = Math.round(1e6 * readClock()) - 1e9 * seconds - nanoseconds;
    return [Math.floor(total / 1e9), total % 1e9];
  };
  process.hrtime = Object.assign(hrtime, { bigint: () => BigInt(Math.round(1e6 * readClock())) });
  process.uptime = () => performance.now() / 1000;
  os.uptime = () => readClock() / 1000;
}

/** `nowMs` reads the time since the start of the simulation, which was at `epochMs` in the calendar. */
export function useVirtualTime(nowMs: () => number, epochMs: number): void {
  readClock = nowMs;
  replaceTimers();
  replaceClocks(epochMs);
}
