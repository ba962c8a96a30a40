/**
 * Catches signals, a closed stdout and crashes, so that the bench switches its outputs off before the
 * process exits.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT, type ExitCode, ExitError, fail, onStopSignal } from '../cli/errors.ts';
import type { BenchOptions } from './request.ts';

/** Limits each cleanup step, so that an unresponsive board cannot block the exit. */
const CLOSE_WITHIN_MS = 2000;

export class Lifetime {
  private readonly interruptedCode: ExitCode;
  private readonly closers: (() => unknown)[] = [];
  private readonly ending = new AbortController();
  private readonly interruption = Promise.withResolvers<ExitCode>();

  constructor({ args, record }: BenchOptions) {
    this.interruptedCode = args.length === 0 && record === undefined ? EXIT.done : EXIT.timeout;
    // The promise may reject before it is awaited.
    this.interruption.promise.catch(() => {});
    onStopSignal(() => this.interrupt());
    // The default handlers would exit immediately and leave the motors on.
    process.stdout.removeAllListeners('error');
    process.stdout.on('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EPIPE' || error.code === 'EIO'
        ? this.interrupt()
        : this.fail(new ExitError(`cannot write the output: ${error.message}`, EXIT.fault)),
    );
    process.removeListener('uncaughtException', fail);
    process.on('uncaughtException', (error) => this.fail(error));
  }

  /** Is aborted before the first cleanup step. */
  get signal(): AbortSignal {
    return this.ending.signal;
  }

  interrupt(): void {
    this.interruption.resolve(this.interruptedCode);
  }

  fail(error: unknown): void {
    this.interruption.reject(error);
  }

  /** Registers a cleanup step. They run in reverse order. */
  onEnd(close: () => unknown): void {
    this.closers.push(() => Promise.race([close(), sleep(CLOSE_WITHIN_MS)]));
  }

  /** Waits for the work or an interruption, and then cleans up. */
  async run<Result>(work: () => Promise<Result>): Promise<Result | ExitCode> {
    try {
      return await Promise.race([this.interruption.promise, work()]);
    } finally {
      this.ending.abort();
      for (let close = this.closers.pop(); close; close = this.closers.pop()) await close();
    }
  }
}
