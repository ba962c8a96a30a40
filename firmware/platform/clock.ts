/**
 * A monotonic clock that keeps counting while the machine is suspended.
 *
 * Node's clock is CLOCK_MONOTONIC, which pauses during a suspend: a robot that slept on the pad
 * would wake up and trust a lease that expired long ago. The system uptime (CLOCK_BOOTTIME) keeps
 * counting, but in steps of 10 ms. So this clock is CLOCK_MONOTONIC plus the time slept. Whenever
 * the two diverge, the time slept is measured exactly at a step of the uptime.
 */

import { uptime } from 'node:os';
import type { Clock } from '../../src/runtime/ports.ts';

/** The underlying clocks. Tests supply their own. */
export interface ClockSources {
  /** CLOCK_MONOTONIC in milliseconds with fractions. */
  monoMs(): number;
  /** Milliseconds since boot, including the time slept. Truncated. */
  uptimeMs(): number;
}

export interface MonotonicClock extends Clock {
  /** The host's CLOCK_MONOTONIC: the same in all processes, and paused during a suspend. */
  monoMs(): number;
}

/** Reading the uptime takes 10 us, so it is not read on every call. */
const CHECK_EVERY_MS = 20;
/** Larger than a step of the uptime, so that a step is not mistaken for a suspend. */
const NOTICED_MS = 15;
/** Longer than a step of the uptime. If no step occurs, the uptime counts whole seconds. */
const STEP_WAIT_MS = 25;
const COARSE_STEP_MS = 1000;

const systemSources: ClockSources = {
  monoMs() {
    const [seconds, nanoseconds] = process.hrtime();
    return seconds * 1e3 + nanoseconds / 1e6;
  },
  uptimeMs: () => uptime() * 1e3,
};

/**
 * Blocks for up to 10 ms at set-up and after each detected suspend. A suspend shorter than 15 to 25
 * ms goes unnoticed. A longer one is measured to well below a millisecond.
 */
export function monotonicClock(sources: ClockSources = systemSources): MonotonicClock {
  let lead = exactLeadMs(sources);
  let sleptMs = 0;
  let checkedAtMs = sources.monoMs();

  return {
    monoMs: sources.monoMs,
    nowMs() {
      const monoMs = sources.monoMs();
      if (monoMs - checkedAtMs < CHECK_EVERY_MS) return monoMs + sleptMs;
      checkedAtMs = monoMs;
      // The uptime is truncated and read first, so the difference is never overestimated.
      const uptimeMs = sources.uptimeMs();
      if (uptimeMs - sources.monoMs() - lead > NOTICED_MS) {
        const before = lead;
        lead = exactLeadMs(sources);
        // The clock never runs backwards, whatever its sources do.
        sleptMs += Math.max(0, lead - before);
      }
      return sources.monoMs() + sleptMs;
    },
  };
}

/**
 * How far the uptime is ahead of CLOCK_MONOTONIC, measured at the moment when the uptime steps. If
 * it does not step, returns the upper bound, so that no later check mistakes the rest for a
 * suspend.
 */
function exactLeadMs(sources: ClockSources): number {
  const first = sources.uptimeMs();
  const deadlineMs = sources.monoMs() + STEP_WAIT_MS;
  for (;;) {
    const uptimeMs = sources.uptimeMs();
    const monoMs = sources.monoMs();
    if (uptimeMs !== first) return uptimeMs - monoMs;
    if (monoMs >= deadlineMs) return uptimeMs + COARSE_STEP_MS - monoMs;
  }
}
