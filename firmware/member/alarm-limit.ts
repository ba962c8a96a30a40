/**
 * Limits a member's events and log lines for each alarm code, because a text with a live reading
 * or a loose contact raises its alarm again and again. The state still lists every active alarm.
 */

import type { Log } from '../platform/log.ts';

const BURST = 10;
const EVERY_MS = 60_000;

interface Allowance {
  /** When the whole burst is available again. */
  fullAtMs: number;
  hasWarned: boolean;
}

export class AlarmLimit {
  private readonly allowances = new Map<string, Allowance>();

  /** Whether to report the alarm. Alarms about different pads are separate problems. */
  allows(
    { code, pad }: { readonly code: string; readonly pad?: number },
    nowMs: number,
    log: Log,
  ): boolean {
    const key = `${code} ${pad}`;
    const known = this.allowances.get(key);
    const allowance =
      known && known.fullAtMs > nowMs ? known : { fullAtMs: nowMs, hasWarned: false };
    this.allowances.set(key, allowance);
    if (allowance.fullAtMs - nowMs <= (BURST - 1) * EVERY_MS) {
      allowance.fullAtMs += EVERY_MS;
      return true;
    }
    if (!allowance.hasWarned)
      log.warn(`the alarm ${code} keeps changing, and is now reported at most once a minute`);
    allowance.hasWarned = true;
    return false;
  }
}
