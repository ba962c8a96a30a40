/**
 * A pad's active faults and their expiry.
 *
 * Some last while their cause is observed, plus a hold time that keeps the pad from flapping in and
 * out of service. Others are observable only under power. They cut the power and expire after a
 * delay that doubles each time, so a dead pad is rarely retried and a repaired one recovers
 * automatically.
 */

import type { Alarm, AlarmCode } from '../../src/protocol/index.ts';

/** Each fault with its alarm code, in order of priority: the first active fault is reported. */
const PAD_FAULTS = [
  ['no-dead-man', 'no-dead-man'],
  ['lost', 'board-unavailable'],
  ['unread', 'input-unreported'],
  ['welded', 'relay-welded'],
  ['leak', 'leakage-current'],
  ['tripped', 'dead-man-tripped'],
  ['over-current', 'overcurrent'],
  ['sensor', 'current-sensor-failed'],
  ['silent', 'relay-not-closing'],
  ['flapping', 'contact-flapping'],
] as const satisfies readonly (readonly [string, AlarmCode])[];

type PadFault = (typeof PAD_FAULTS)[number][0];

const FIRST_WAIT_MS = 60_000;
const LONGEST_WAIT_MS = 3_600_000;

interface ActiveFault {
  text: string;
  /** Infinite while the cause is present. */
  untilMs: number;
}

export class PadFaults {
  private readonly entries = new Map<PadFault, ActiveFault>();
  private readonly waits = new Map<PadFault, number>();

  /** Sets a fault while `text` is not null. Once cleared, the fault lasts for another `calmMs`. */
  set(fault: PadFault, text: string | null, nowMs: number, calmMs = 0): void {
    const entry = this.entries.get(fault);
    if (text !== null) this.entries.set(fault, { text, untilMs: Number.POSITIVE_INFINITY });
    else if (entry !== undefined && entry.untilMs === Number.POSITIVE_INFINITY)
      entry.untilMs = nowMs + calmMs;
    this.removeExpired(nowMs);
  }

  /** Sets a fault for a period that doubles with each occurrence. */
  raiseWithBackOff(fault: PadFault, text: string, nowMs: number): void {
    const waitMs = this.waits.get(fault) ?? FIRST_WAIT_MS;
    this.waits.set(fault, Math.min(waitMs * 2, LONGEST_WAIT_MS));
    this.entries.set(fault, { text, untilMs: nowMs + waitMs });
  }

  /** Removes a fault immediately, so that it is evaluated from scratch. */
  forget(fault: PadFault): void {
    this.entries.delete(fault);
  }

  /** Resets the doubling, after power has flowed without a fault for a while. */
  resetBackOff(): void {
    this.waits.clear();
  }

  /** The highest-priority fault, or null. */
  first(nowMs: number): Alarm | null {
    this.removeExpired(nowMs);
    for (const [fault, code] of PAD_FAULTS) {
      const entry = this.entries.get(fault);
      if (entry !== undefined) return { code, reason: entry.text };
    }
    return null;
  }

  has(fault: PadFault): boolean {
    return this.entries.has(fault);
  }

  /** When the next fault expires; null if none will. */
  nextMs(): number | null {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { untilMs } of this.entries.values()) nextMs = Math.min(nextMs, untilMs);
    return Number.isFinite(nextMs) ? nextMs : null;
  }

  private removeExpired(nowMs: number): void {
    for (const [fault, { untilMs }] of this.entries)
      if (nowMs >= untilMs) this.entries.delete(fault);
  }
}
