/**
 * Distinguishes a broken battery sensor from an empty battery, whose readings are low but
 * plausible. A sensor is broken if its reading:
 *
 * - is outside the battery's range (a disconnected wire reads about 0 V),
 * - keeps jumping by half the battery's span (a loose wire), or
 * - has exactly the same raw value while current flows (a working ADC's last bit never does).
 *
 * A floating wire that happens to read a plausible voltage cannot be detected. A broken sensor is
 * trusted again after a period without symptoms.
 */

import type { BatteryBoard } from '../board/board.ts';
import { CHEMISTRIES, likelyChemistries } from '../board/chemistry.ts';
import type { BatteryReading } from './battery-sensor.ts';

type Battery = Pick<
  BatteryBoard,
  'emptyVolts' | 'fullVolts' | 'lowestVolts' | 'highestVolts' | 'capacityAh' | 'chemistry'
>;

/** How long a reading must stay out of range, so that a spike is not a fault. */
const OUTSIDE_MS = 1000;
/** How long without a reading counts as a fault. */
const SILENT_MS = 3000;
/** A longer gap between polls means that this process stalled, so it does not count as silence. */
const MAX_POLL_GAP_MS = 500;
/** A fraction of the span from empty to full. Even a worn battery sags less when motors start. */
const JUMP_SHARE = 0.5;
/** The least jump as a fraction of `fullVolts`. LiFePO4 and lead-acid sag by most of their span. */
const MIN_JUMP_OF_FULL = 0.11;
const JUMPS = 3;
const JUMPS_WITHIN_MS = 10_000;
/** Readings are ignored for this long after a jump. */
const AFTER_JUMP_MS = 500;
/** Driving time with an unchanged raw value that means a stuck sensor: one or two approaches. */
const FROZEN_DRIVEN_MS = 8000;
/** The same limit as a fraction of the capacity, charged or discharged, by the shape of the curve. */
const FROZEN_SHARE = { sloped: 0.03, flat: 0.25 };
/** One reading accounts for at most this much driving or charging time. */
const MAX_STEP_MS = 2000;
/** A fault clears after this long without symptoms. */
const RECOVERY_MS = 10_000;
const HOUR_MS = 3_600_000;

export class BatteryWatch {
  private readonly battery: Battery;
  private readonly frozenAh: number;
  private last: BatteryReading | null = null;
  private silentMs = 0;
  private polledMs: number;
  private outsideSinceMs: number | null = null;
  private jumpsMs: number[] = [];
  private sameDrivenMs = 0;
  private sameFlowedAh = 0;
  private activeFault: string | null = null;
  private symptomMs = Number.NEGATIVE_INFINITY;

  constructor(battery: Battery, nowMs: number) {
    this.battery = battery;
    const isFlat = likelyChemistries(battery).some((name) => CHEMISTRIES[name].isFlat);
    this.frozenAh = FROZEN_SHARE[isFlat ? 'flat' : 'sloped'] * battery.capacityAh;
    this.polledMs = nowMs;
  }

  /** The sensor's fault as a message, or null. */
  get fault(): string | null {
    return this.activeFault;
  }

  /** Returns whether the reading is usable. `driving`: the motors ran since the previous one. */
  note(reading: BatteryReading, driving: boolean): boolean {
    const { last } = this;
    if (last !== null && reading.atMs <= last.atMs) return false;
    this.last = reading;
    this.silentMs = 0;
    this.polledMs = reading.atMs;
    const outside = this.isOutside(reading);
    if (last !== null) {
      this.checkJump(last, reading);
      this.checkStuck(last, reading, driving);
    }
    if (reading.atMs - this.symptomMs >= RECOVERY_MS) this.activeFault = null;
    const jumpedMs = this.jumpsMs[this.jumpsMs.length - 1] ?? Number.NEGATIVE_INFINITY;
    return this.activeFault === null && !outside && reading.atMs - jumpedMs >= AFTER_JUMP_MS;
  }

  /** Records a poll without a reading. `reason` is the driver's fault, if it has one. */
  missing(reason: string | null, nowMs: number): void {
    this.silentMs += Math.min(nowMs - this.polledMs, MAX_POLL_GAP_MS);
    this.polledMs = nowMs;
    if (reason !== null) this.raiseFault(reason, nowMs);
    else if (this.silentMs >= SILENT_MS)
      this.raiseFault('the battery sensor is not responding', nowMs);
  }

  private isOutside({ volts, atMs }: BatteryReading): boolean {
    const { lowestVolts, highestVolts } = this.battery;
    if (volts >= lowestVolts && volts <= highestVolts) {
      this.outsideSinceMs = null;
      return false;
    }
    this.outsideSinceMs ??= atMs;
    if (atMs - this.outsideSinceMs >= OUTSIDE_MS) {
      this.raiseFault(
        `the battery sensor reads ${volts.toFixed(1)} V, outside the valid range of ${lowestVolts} to ` +
          `${highestVolts} V; check for a disconnected wire`,
        atMs,
      );
    }
    return true;
  }

  private checkJump(before: BatteryReading, { volts, atMs }: BatteryReading): void {
    const { emptyVolts, fullVolts } = this.battery;
    this.jumpsMs = this.jumpsMs.filter((jumpMs) => atMs - jumpMs < JUMPS_WITHIN_MS);
    const jumpVolts = Math.max(JUMP_SHARE * (fullVolts - emptyVolts), MIN_JUMP_OF_FULL * fullVolts);
    if (Math.abs(volts - before.volts) <= jumpVolts) return;
    this.jumpsMs.push(atMs);
    if (this.jumpsMs.length < JUMPS) return;
    this.jumpsMs = this.jumpsMs.slice(-JUMPS);
    const from = before.volts.toFixed(1);
    this.raiseFault(
      `the battery sensor jumped from ${from} V to ${volts.toFixed(1)} V; check for a loose wire`,
      atMs,
    );
  }

  private checkStuck(before: BatteryReading, reading: BatteryReading, driving: boolean): void {
    const { fullVolts } = this.battery;
    const { raw, volts, amps, atMs } = reading;
    // A full battery is charged at constant voltage, so its reading may legitimately stay constant.
    if (raw !== before.raw || volts >= fullVolts) {
      this.sameDrivenMs = 0;
      this.sameFlowedAh = 0;
      return;
    }
    const sinceMs = Math.min(atMs - before.atMs, MAX_STEP_MS);
    if (driving) this.sameDrivenMs += sinceMs;
    this.sameFlowedAh += (Math.abs(amps ?? 0) * sinceMs) / HOUR_MS;
    if (this.sameDrivenMs >= FROZEN_DRIVEN_MS || this.sameFlowedAh >= this.frozenAh) {
      this.raiseFault(
        `the battery sensor is stuck at ${volts.toFixed(2)} V although current is flowing; ` +
          'check the sensor',
        atMs,
      );
    }
  }

  private raiseFault(what: string, atMs: number): void {
    // Keep the first message while the fault lasts, or its numbers would change with each reading.
    this.activeFault ??= what;
    this.symptomMs = atMs;
  }
}
