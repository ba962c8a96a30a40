/** Runs a program's motion functions one at a time, and stops the motors if one is cut short. */

import type { Timer } from '../../src/runtime/ports.ts';
import { ChildProcesses } from './child-processes.ts';
import type { WatchPorts } from './silence-watch.ts';

/** An interrupted function, and `stop` itself, must return within this time. */
const RETURN_WITHIN_MS = 3000;
/** A function that ignores its signal may keep switching the motors on. */
const REPEAT_STOP_MS = 1000;
/** A hung function must not keep the process from exiting. */
const LAST_STOP_MS = 1000;
/** A serial port or socket sends what `stop` has written only while the event loop runs. */
export const FLUSH_MS = 300;
/**
 * The program's timers also run during the flush, and may restart the motors. So `stop` follows
 * each of these pauses, which add up to `FLUSH_MS`, and leave a timer ever less time to undo it.
 */
const FLUSH_PAUSES_MS = [150, 75, 40, 20, 10, 5];
/** The calls of `stop` prolong the flush, and the bench allows 1.8 s for the whole exit. */
const MAX_FLUSH_MS = 400;

interface MotionPorts extends WatchPorts {
  stopMotors(): unknown;
  /** Logs an exception, and returns one line about it. */
  logError(name: string, error: unknown): string;
  /** Why the robot cannot drive; null once it can again. */
  onFault(fault: string | null): void;
}

export class Motions {
  private readonly ports: MotionPorts;
  private readonly overdue: Timer;
  /** Cancels the newest motion, which may still be waiting for the one before it. */
  private newest: AbortController | null = null;
  /** The fault to report if the current motion does not end; null between motions. */
  private hangFault: string | null = null;
  /** Resolves when all motions and stops so far have ended. */
  private idle: Promise<unknown> = Promise.resolve();
  private children: ChildProcesses | null = null;
  private pendingHalts = 0;
  /** The last call of `stop` has ended within `FLUSH_MS`, so an exit need not cut another short. */
  private isStopQuick = false;
  private stopFailure: string | null = null;
  private fault: string | null = null;

  constructor(ports: MotionPorts) {
    this.ports = ports;
    this.overdue = ports.makeTimer(() => {
      this.setFault(this.hangFault ?? 'stop() does not return; check the motor controller');
      if (this.hangFault !== null) void this.stop();
      this.overdue.set(ports.clock.nowMs() + REPEAT_STOP_MS);
    });
  }

  /** No motion is running, and the motors have stopped after any that was cut short. */
  get isAtRest(): boolean {
    return this.newest === null && this.pendingHalts === 0 && this.stopFailure === null;
  }

  /** Interrupts any other motion. Resolves to whether this one ran to its end without interruption. */
  run(name: string, move: (signal: AbortSignal) => unknown): Promise<boolean> {
    if (this.newest !== null) void this.halt();
    const abort = new AbortController();
    this.newest = abort;
    const result = this.idle
      .then(() => this.execute(name, move, abort.signal))
      .finally(() => {
        if (this.newest === abort) this.newest = null;
      });
    this.idle = result.catch(() => {});
    return result;
  }

  /** Stops the motors immediately, and cancels the motion. Resolves when both have ended. */
  async halt(): Promise<void> {
    this.children?.noteInterruption();
    this.idle = Promise.all([this.idle, this.stop()]);
    this.newest?.abort();
    this.newest = null;
    if (this.pendingHalts++ === 0) this.overdue.set(this.ports.clock.nowMs() + RETURN_WITHIN_MS);
    await this.idle;
    if (--this.pendingHalts > 0) return;
    this.overdue.set(null);
    this.setFault(this.stopFailure);
  }

  /** Resolves when the process may exit after this halt. */
  async flush(halted: Promise<void>): Promise<void> {
    const { clock } = this.ports;
    await this.wait(LAST_STOP_MS, halted);
    const endMs = clock.nowMs() + MAX_FLUSH_MS;
    for (const pauseMs of FLUSH_PAUSES_MS) {
      await this.wait(pauseMs);
      if (this.isStopQuick) await this.wait(FLUSH_MS, this.repeatStop());
      if (clock.nowMs() >= endMs) return;
    }
  }

  private async repeatStop(): Promise<void> {
    try {
      await this.ports.stopMotors();
    } catch {
      // The program may have closed its port by now.
    }
  }

  /** Waits for `ms`, or until `done` resolves. */
  private async wait(ms: number, done?: Promise<void>): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = this.ports.makeTimer(resolve);
    timer.set(this.ports.clock.nowMs() + ms);
    void done?.then(resolve);
    await promise;
    timer.set(null);
  }

  private async execute(
    name: string,
    move: (signal: AbortSignal) => unknown,
    signal: AbortSignal,
  ): Promise<boolean> {
    if (signal.aborted || this.stopFailure !== null) return false;
    this.hangFault = `${name}() does not return; it must honor its signal`;
    const children = new ChildProcesses(signal);
    this.children = children;
    try {
      await move(signal);
    } catch (error) {
      if (!signal.aborted) {
        void this.halt();
        throw error;
      }
    } finally {
      this.hangFault = null;
      this.children = null;
      children.close();
    }
    if (!signal.aborted) return true;
    // The function may have switched a motor on after the interruption, and so may its processes.
    await this.stop();
    this.hangFault = `a process that ${name}() started does not end; it must exit on SIGTERM`;
    const hadProcesses = await children.end((ms) => this.wait(ms));
    this.hangFault = null;
    if (hadProcesses) await this.stop();
    return false;
  }

  private async stop(): Promise<void> {
    const startMs = this.ports.clock.nowMs();
    this.isStopQuick = false;
    try {
      await this.ports.stopMotors();
      this.stopFailure = null;
    } catch (error) {
      this.stopFailure = this.ports.logError('stop', error);
      this.setFault(this.fault ?? this.stopFailure);
    }
    this.isStopQuick = this.ports.clock.nowMs() - startMs < FLUSH_MS;
  }

  private setFault(fault: string | null): void {
    if (fault !== this.fault) this.ports.onFault(fault);
    this.fault = fault;
  }
}
