/** Runs a program's motion functions one at a time, and calls `stop` after each has ended. */

import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import { Belongings } from './belongings.ts';
import { confirmBoards } from './disturbances.ts';

const STOP_WITHIN_MS = 3000;
/** A hung function must not keep the process from exiting. */
const LAST_STOP_MS = 1000;
/** A serial port or socket sends what `stop` has written only while the event loop runs. */
export const FLUSH_MS = 300;
/**
 * The program's background timers run during the flush, and may restart the motors. So `stop` follows
 * each of these pauses, which add up to `FLUSH_MS`, and leave a timer ever less time to undo it.
 */
const FLUSH_PAUSES_MS = [150, 75, 40, 20, 10, 5];
/** The calls of `stop` prolong the flush, and the bench allows 1.8 s for the whole exit. */
const MAX_FLUSH_MS = 400;
/** The time in which a function must end by itself. The Python module has the same times. */
const GRACE_MS = 500;
/** The same for one that is in `uninterrupted`, or has been asleep since the interruption. */
const LONGEST_MS = 3000;
/** After the cut, a function needs this time to notice that its processes have been killed. */
const AFTER_CUT_MS = 300;
/** A function that has not ended may switch the motors on again. */
const REPEAT_STOP_MS = 100;
const POLL_MS = 20;

interface MotionPorts extends TimePorts {
  stopMotors(): unknown;
  /** Logs an exception, and returns one line about it. */
  logError(name: string, error: unknown): string;
  warn(text: string): void;
  /** Why the robot cannot drive; null once it can again. */
  onFault(fault: string | null): void;
  /** A function may drive on until the process ends. */
  exit(reason: string): void;
}

interface Motion {
  readonly abort: AbortController;
  hasBegun: boolean;
  /** Why the motors have not followed the function. */
  disturbance?: Error;
}

interface Call {
  readonly name: string;
  readonly belongings: Belongings;
  /** Resolves when the function has returned or thrown, and is null from then on. */
  running: Promise<void> | null;
}

export class Motions {
  private readonly ports: MotionPorts;
  private readonly stopOverdue: Timer;
  /** The newest motion, which may still be waiting for the one before it. */
  private newest: Motion | null = null;
  /** The call that has yet to be ended. That of `work` stays when the function returns. */
  private call: Call | null = null;
  /** Resolves when all motions and stops so far have ended. */
  private idle: Promise<unknown> = Promise.resolve();
  private lastHalt: Promise<unknown> = this.idle;
  private pendingHalts = 0;
  private pendingStops = 0;
  private isExiting = false;
  /** The last call of `stop` has ended within `FLUSH_MS`, so an exit need not cut another short. */
  private isStopQuick = false;
  private readonly faults: Record<'stuck' | 'stopHangs' | 'stopFailed', string | null> = {
    stuck: null,
    stopHangs: null,
    stopFailed: null,
  };

  constructor(ports: MotionPorts) {
    this.ports = ports;
    this.stopOverdue = ports.makeTimer(() =>
      this.setFault('stopHangs', 'stop() does not return; check the motor controller'),
    );
  }

  /** Resolves when the motors have stopped after every motion that was cut short. */
  get halted(): Promise<unknown> {
    return this.lastHalt;
  }

  /** No motion is running, and the motors have stopped after any that was cut short. */
  get isAtRest(): boolean {
    return this.newest === null && this.pendingHalts === 0 && this.faults.stopFailed === null;
  }

  /**
   * Interrupts any other motion. Resolves to whether this one ran to its end without interruption,
   * and rejects if it has thrown or was disturbed.
   */
  run(name: string, move: (signal: AbortSignal) => unknown): Promise<boolean> {
    if (this.newest !== null || (this.call?.name ?? name) !== name) void this.halt();
    const motion: Motion = { abort: new AbortController(), hasBegun: false };
    this.newest = motion;
    const result = this.idle
      .then(() => this.execute(name, move, motion))
      .finally(() => {
        if (this.newest === motion) this.newest = null;
      });
    this.idle = result.catch(() => {});
    return result;
  }

  /** The motors have stopped by themselves, so the running function has failed. */
  disturb(error: Error): void {
    if (!this.newest?.hasBegun) return;
    this.newest.disturbance = error;
    void this.halt();
  }

  /** Stops the motors immediately, and cancels the motion. Resolves when both have ended. */
  async halt(): Promise<void> {
    const { newest } = this;
    this.newest = null;
    this.idle = this.lastHalt = Promise.all([this.idle, this.endCall(newest?.abort)]);
    this.pendingHalts += 1;
    await this.idle;
    this.pendingHalts -= 1;
  }

  /** Resolves when the process may exit after this halt. */
  async flush(halted: Promise<void>): Promise<void> {
    const { clock } = this.ports;
    this.isExiting = true;
    if (this.faults.stuck === null) await this.wait(LAST_STOP_MS, halted);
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
  private async wait(ms: number, done?: Promise<void> | null): Promise<void> {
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
    motion: Motion,
  ): Promise<boolean> {
    const { signal } = motion.abort;
    if (signal.aborted || this.faults.stopFailed !== null) return false;
    motion.hasBegun = true;
    this.call ??= { name, belongings: new Belongings(), running: null };
    const { call } = this;
    const returned = Promise.withResolvers<void>();
    call.running = returned.promise;
    try {
      await call.belongings.run(() => move(signal));
    } catch (error) {
      if (!signal.aborted) {
        call.running = null;
        void this.halt();
        throw error;
      }
    } finally {
      call.running = null;
      returned.resolve();
    }
    // Only work may drive on between its calls.
    if (!signal.aborted && name !== 'work') {
      await this.endCall();
      await confirmBoards();
    }
    if (motion.disturbance) throw motion.disturbance;
    return !signal.aborted && this.faults.stopFailed === null;
  }

  /** Calls `stop` first, and again once the function and all that it has started have ended. */
  private async endCall(abort?: AbortController): Promise<void> {
    const { call } = this;
    this.call = null;
    const stopped = this.stop();
    if (call === null) abort?.abort();
    else call.belongings.run(() => abort?.abort());
    const hasOutlasted = await (call && this.windUp(call));
    await Promise.all([stopped, hasOutlasted && this.stop()]);
    if (hasOutlasted) this.setFault('stuck', null);
  }

  /**
   * Ends a function of the program, together with everything that it has started. Resolves to whether
   * anything was left after this tick, and so may have driven since.
   */
  private async windUp(call: Call): Promise<boolean> {
    const { ports } = this;
    const { name, belongings } = call;
    const { activity, processes, timers, workers, immediates } = belongings;
    const startMs = ports.clock.nowMs();
    const onCleared = (line: string): void =>
      ports.warn(`the timer of ${line} has ended with ${name}(); to keep it, use background()`);
    let [graceEndMs, stoppedAtMs] = [startMs + GRACE_MS, startMs];
    let cutAtMs: number | null = null;
    for (let hasWaited = false; ; hasWaited = true) {
      const nowMs = ports.clock.nowMs();
      const isMarked = cutAtMs === null && belongings.uninterrupted > 0;
      const isAsleep = !!call.running && timers.size > 0 && belongings.activity === activity;
      if (isMarked || isAsleep) graceEndMs = Math.min(nowMs + GRACE_MS, startMs + LONGEST_MS);
      if (nowMs >= graceEndMs) cutAtMs ??= nowMs;
      if (cutAtMs !== null || !isMarked) {
        // A running function may need its timers in order to notice its signal.
        if (cutAtMs !== null || !call.running) belongings.clear(onCleared);
        const hasProcesses = processes.end(cutAtMs === null ? 'SIGTERM' : 'SIGKILL');
        if (!call.running && !hasProcesses && workers.size + immediates.size === 0)
          return hasWaited;
      }
      if (cutAtMs !== null && nowMs >= cutAtMs + AFTER_CUT_MS)
        this.noteStuck(
          call.running
            ? `${name}() does not return; it must honor its signal`
            : `${name}() has started something that does not end; end it, or use background()`,
        );
      if (nowMs >= stoppedAtMs + REPEAT_STOP_MS) {
        stoppedAtMs = nowMs;
        if (this.pendingStops === 0) void this.stop();
      }
      await this.wait(POLL_MS, call.running);
    }
  }

  /** Only the end of the program can end the call. */
  private noteStuck(reason: string): void {
    if (this.isExiting || this.faults.stuck !== null) return;
    this.setFault('stuck', reason);
    this.ports.exit(reason);
  }

  private async stop(): Promise<void> {
    const startMs = this.ports.clock.nowMs();
    this.isStopQuick = false;
    if (this.pendingStops++ === 0) this.stopOverdue.set(startMs + STOP_WITHIN_MS);
    try {
      await this.ports.stopMotors();
      this.setFault('stopFailed', null);
    } catch (error) {
      this.setFault('stopFailed', this.faults.stopFailed ?? this.ports.logError('stop', error));
    }
    this.isStopQuick = this.ports.clock.nowMs() - startMs < FLUSH_MS;
    if (--this.pendingStops > 0) return;
    this.stopOverdue.set(null);
    this.setFault('stopHangs', null);
  }

  private setFault(source: keyof Motions['faults'], text: string | null): void {
    const { faults } = this;
    if (faults[source] === text) return;
    faults[source] = text;
    this.ports.onFault(faults.stuck ?? faults.stopHangs ?? faults.stopFailed);
  }
}
