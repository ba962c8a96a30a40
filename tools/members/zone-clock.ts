/** The time in which a zone is watched. A simulated zone has its own. */
import { setTimeout } from 'node:timers/promises';

export interface ZoneClock {
  readonly nowMs: () => number;
  readonly sleep: (ms: number) => Promise<void>;
}

export const REAL_TIME: ZoneClock = {
  nowMs: () => performance.now(),
  sleep: (ms) => setTimeout(ms),
};

export const POLL_INTERVAL_MS = 100;
