/**
 * Feeds the systemd watchdog while the service makes progress, so that a hung one is restarted.
 *
 * A firing timeout proves only that the event loop runs. A member that lost its own timer would
 * still do nothing, so `stalled` is checked before each feed. After a freeze everything is briefly
 * late, so a stalled service is checked again soon.
 */

import type { Environment } from './notify.ts';

interface WatchdogOptions {
  /** The watchdog timeout from `watchdogMs`. */
  readonly timeoutMs: number;
  /** Returns why the watchdog must not be fed, or null. */
  readonly stalled: () => string | null;
  readonly feed: () => void;
  /** Called once per stall. */
  readonly onStall: (reason: string) => void;
}

/** Feeds per timeout, so that two may be lost. */
const FEEDS = 3;
const RECHECK_MS = 1000;

/** The unit's WatchdogSec, or null if there is no watchdog for this process. */
export function watchdogMs(env: Environment, pid: number = process.pid): number | null {
  if (env.WATCHDOG_PID !== undefined && Number(env.WATCHDOG_PID) !== pid) return null;
  const ms = Number(env.WATCHDOG_USEC) / 1000;
  return Number.isFinite(ms) && ms > 0 ? ms : null;
}

/** Feeds now and periodically, without keeping the process alive. Returns a stop function. */
export function feedWatchdog({ timeoutMs, stalled, feed, onStall }: WatchdogOptions): () => void {
  const everyMs = timeoutMs / FEEDS;
  let timer: NodeJS.Timeout | null = null;
  let lastReason: string | null = null;
  const turn = (): void => {
    const reason = stalled();
    if (reason === null) feed();
    else if (lastReason === null) onStall(reason);
    lastReason = reason;
    timer = setTimeout(turn, reason === null ? everyMs : Math.min(RECHECK_MS, everyMs)).unref();
  };
  turn();
  return () => {
    if (timer !== null) clearTimeout(timer);
  };
}
