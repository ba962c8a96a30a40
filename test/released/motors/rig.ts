/** The hardware and the process of a program. The baselines depend on this model, so it must not change. */

import { EventEmitter } from 'node:events';
import type { Motors } from '../../../firmware/library/motors.ts';

const PERCENT_PER_MS = 0.0005;

export class Rig {
  nowMs = 0;
  percent = 60;
  /** The motor that the work uses. */
  isOn = false;
  isDocked = false;
  leftAtMs = Number.NEGATIVE_INFINITY;
  dockings = 0;
  reversals = 0;
  isCleanedUp = true;
  isWhole = true;
  exitCode: number | null = null;
  private isPortBusy = false;
  private readonly timers = new Map<() => void, number>();

  readonly process = Object.assign(new EventEmitter(), {
    env: {},
    exit: (code: number): void => {
      if (this.exitCode !== null) return;
      this.exitCode = code;
      this.process.emit('exit');
    },
    nextTick: (call: () => void): void =>
      process.nextTick(() => {
        try {
          call();
        } catch {
          this.process.exit(1);
        }
      }),
  });

  /** A program that follows the manual. */
  readonly motors: Motors = {
    driveTo: async (_pad, { signal }) => {
      await this.sleep(5000, signal);
      this.isDocked = true;
      this.dockings += 1;
    },
    backOff: ({ signal }) => {
      if (this.isDocked) this.leftAtMs = this.nowMs;
      else this.reversals += 1;
      this.isDocked = false;
      return this.sleep(3000, signal);
    },
    work: ({ signal }) => this.drive(3_600_000, signal),
    stop: () => (this.isOn = false),
    battery: () => Math.round(this.percent),
  };

  get dueMs(): number {
    return Math.min(...this.timers.values());
  }

  makeTimer(fire: () => void) {
    const key = () => fire();
    const set = (atMs: number | null) =>
      atMs === null ? this.timers.delete(key) : this.timers.set(key, atMs);
    return { set };
  }

  advance(toMs: number, isPadOn: boolean): void {
    if (this.isDocked && isPadOn)
      this.percent = Math.min(100, this.percent + (toMs - this.nowMs) * PERCENT_PER_MS);
    this.nowMs = toMs;
    for (const [fire, atMs] of [...this.timers])
      if (atMs <= toMs && this.timers.delete(fire)) fire();
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      this.makeTimer(resolve).set(this.nowMs + ms);
      if (signal) signal.onabort = () => reject(signal.reason);
    });
  }

  drive(ms: number, signal?: AbortSignal): Promise<void> {
    this.isOn = true;
    return this.sleep(ms, signal);
  }

  /** A motor command over a serial port, which is lost if the process exits first. */
  send(isOn: boolean): void {
    void this.sleep(3).then(() => (this.isOn = isOn));
  }

  /** A request and its reply, on a port without a lock. */
  async ask<Reply>(reply: Reply): Promise<Reply> {
    this.isWhole &&= !this.isPortBusy;
    this.isPortBusy = true;
    await this.sleep(30);
    this.isPortBusy = false;
    return reply;
  }
}
