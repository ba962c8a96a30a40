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

/** A pad's fault and alarm messages, each with a suggested fix. */
export const PAD_MESSAGES = {
  noDeadMan:
    'this pad has no dead-man switch to cut power if Roost stops; set deadMan to firmware or pulse in the board file',
  notYet: 'the board has not responded yet',
  unread: (pins: readonly string[]) =>
    `the board has not reported the level of ${pins.join(' and ')}; check its firmware`,
  welded:
    'the relay does not open, and its contacts may be welded; unplug the charger and replace the relay',
  silent:
    'the relay was switched on, but its feedback shows it open; check the relay, its wiring and its feedback contact',
  leak: (amps: number) =>
    `${amps.toFixed(1)} A is flowing although the relay is open; unplug the charger, and check the relay and the current sensor`,
  over: (amps: number, maxAmps: number) =>
    `overcurrent: ${amps.toFixed(1)} A exceeds the limit of ${maxAmps} A; check the pad and the robot for a short circuit`,
  under: (amps: number) =>
    `power is on, but only ${amps.toFixed(2)} A is flowing; unless the battery is full, check the contacts and the contact sensor`,
  flapping:
    "the pad's contact keeps opening and closing; clean the contacts and check the robot's position",
  tripped:
    "the board's dead-man switch cut the power because Roost froze or the connection was too slow",
} as const;

/** The contact is flapping if the window has more breaks of a steady contact, or more edges. */
const MAX_BREAKS = 5;
const MAX_EDGES = 200;
const FLAP_WINDOW_MS = 10_000;

/**
 * Distinguishes a flapping contact from normal bounce. Docking bounces for a few milliseconds. A
 * loose wire, dirt or a misaligned robot opens the contact repeatedly, which arcs under power.
 */
export class FlapWatch {
  private wasSteady = false;
  private openings = 0;
  private readonly breaksMs: number[] = [];
  private readonly edgesMs: number[] = [];

  /** The board was set up again, and its count of openings restarts at 0. */
  begin(): void {
    this.wasSteady = false;
    this.openings = 0;
  }

  /** Records `steady` and `openings` from the contact (hardware/drivers/contact.ts). */
  observe(steady: boolean, openings: number, nowMs: number): void {
    if (this.wasSteady && !steady) this.breaksMs.push(nowMs);
    this.wasSteady = steady;
    const more = openings - this.openings;
    this.openings = openings;
    for (let i = 0; i < Math.min(more, MAX_EDGES + 1); i++) this.edgesMs.push(nowMs);
    // Entries beyond the limits cannot change the result.
    this.breaksMs.splice(0, this.breaksMs.length - MAX_BREAKS - 1);
    this.edgesMs.splice(0, this.edgesMs.length - MAX_EDGES - 1);
  }

  /** Whether a limit was exceeded in the window that ends now. */
  flaps(nowMs: number): boolean {
    const sinceMs = nowMs - FLAP_WINDOW_MS;
    return (
      this.breaksMs.filter((atMs) => atMs > sinceMs).length > MAX_BREAKS ||
      this.edgesMs.filter((atMs) => atMs > sinceMs).length > MAX_EDGES
    );
  }

  /** While flapping: when the oldest entry leaves the window. */
  nextMs(nowMs: number): number | null {
    if (!this.flaps(nowMs)) return null;
    const sinceMs = nowMs - FLAP_WINDOW_MS;
    const oldest = [...this.breaksMs, ...this.edgesMs].filter((atMs) => atMs > sinceMs);
    return Math.min(...oldest) + FLAP_WINDOW_MS;
  }
}
