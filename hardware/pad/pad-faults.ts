/**
 * A pad's active faults and their expiry.
 *
 * Some last while their cause is observed, plus a hold time that keeps the pad from flapping in and
 * out of service. Others are observable only under power. They cut the power and expire after a
 * delay that doubles each time, so a dead pad is rarely retried and a repaired one recovers
 * automatically.
 */

/** In order of priority: the first active fault is reported. */
const PAD_FAULTS = [
  'no-dead-man',
  'lost',
  'unread',
  'welded',
  'leak',
  'tripped',
  'over-current',
  'sensor',
  'silent',
  'flapping',
] as const;

type PadFault = (typeof PAD_FAULTS)[number];

const FIRST_WAIT_MS = 60_000;
const LONGEST_WAIT_MS = 3_600_000;

interface Entry {
  text: string;
  /** Infinite while the cause is present. */
  untilMs: number;
}

export class PadFaults {
  private readonly entries = new Map<PadFault, Entry>();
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

  /** The message of the highest-priority fault, or null. */
  text(nowMs: number): string | null {
    this.removeExpired(nowMs);
    for (const fault of PAD_FAULTS) {
      const entry = this.entries.get(fault);
      if (entry !== undefined) return entry.text;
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
