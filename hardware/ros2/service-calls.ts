/**
 * The service calls that rosbridge has not answered, and how long to wait for each.
 *
 * A slow rosbridge still runs every call, before 2.2.0 one after another. But it never answers a
 * call that its `services_glob` excludes, so only a service that has answered before gets long.
 */

import type { Clock, Timer } from '../../src/runtime/ports.ts';

/** `missing`: rosbridge does not find the service. `none`: it has failed, or has not answered. */
export type Answer = { readonly values: unknown } | 'missing' | 'none';

interface Call {
  readonly id: string;
  readonly service: string;
  readonly sentAtMs: number;
  onAnswer(answer: Answer): void;
}

const TIMEOUT_MS = { unknown: 2000, allowed: 30_000 } as const;

export class ServiceCalls {
  /** Oldest first. */
  private pending: Call[] = [];
  private readonly allowedServices = new Set<string>();
  /** The last answer to an oldest call. The time of the next call counts from there. */
  private progress = { atMs: Number.NEGATIVE_INFINITY, tookMs: 0 };
  private readonly clock: Clock;
  private readonly timer: Timer;
  private readonly onIdle: () => void;

  constructor(clock: Clock, makeTimer: (fire: () => void) => Timer, onIdle: () => void) {
    this.clock = clock;
    this.onIdle = onIdle;
    this.timer = makeTimer(() => {
      const call = this.pending[0]!;
      this.allowedServices.delete(call.service);
      this.finish(call, 'none');
    });
  }

  get isIdle(): boolean {
    return this.pending.length === 0;
  }

  has(service: string): boolean {
    return this.pending.some((call) => call.service === service);
  }

  add(id: string, service: string, onAnswer: Call['onAnswer']): void {
    this.pending.push({ id, service, onAnswer, sentAtMs: this.clock.nowMs() });
    this.setTimer();
  }

  /** `service` identifies an answer that arrives after its timeout. */
  answer(id: string, service: string, answer: Answer): void {
    const call = this.pending.find((other) => other.id === id);
    this.allowedServices.add(call?.service ?? service);
    if (call === undefined) {
      this.setTimer();
      return;
    }
    const atMs = this.clock.nowMs();
    if (call === this.pending[0]) this.progress = { atMs, tookMs: atMs - this.startOf(call) };
    this.finish(call, answer);
  }

  /** Drops the calls without an answer. */
  clear(): void {
    this.pending = [];
    this.setTimer();
  }

  private finish(call: Call, answer: Answer): void {
    this.pending = this.pending.filter((other) => other !== call);
    this.setTimer();
    call.onAnswer(answer);
    if (this.isIdle) this.onIdle();
  }

  private startOf({ sentAtMs }: Call): number {
    return Math.max(sentAtMs, this.progress.atMs);
  }

  private timeoutOf({ service }: Call): number {
    if (this.allowedServices.has(service)) return TIMEOUT_MS.allowed;
    return TIMEOUT_MS.unknown + 2 * this.progress.tookMs;
  }

  private setTimer(): void {
    const [oldest] = this.pending;
    this.timer.set(oldest ? this.startOf(oldest) + this.timeoutOf(oldest) : null);
  }
}
