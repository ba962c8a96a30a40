/**
 * The battery state for the role: level in whole percent, charging flag and sensor alarm.
 *
 * `BatteryWatch` discards implausible readings, and `BatteryEstimate` turns the rest into a level.
 * Half a percent of hysteresis keeps ADC noise from flooding the radio with reports.
 */

import type { GaugeKindName } from '../../src/roles/index.ts';
import type { BatteryBoard } from '../board/board.ts';
import { BatteryEstimate } from './battery-estimate.ts';
import type { BatteryReading } from './battery-sensor.ts';
import { BatteryWatch } from './battery-watch.ts';
import { CHARGING_PER_AH } from './coulomb.ts';
import { approach } from './smoothing.ts';

interface BatteryState {
  /** Whole percent; null while the sensor has no valid reading. */
  readonly percent: number | null;
  /** Whether current flows into the battery; null without a current reading. */
  readonly charging: boolean | null;
  /** `fuel` while the charge is counted. Absent before the first valid reading. */
  readonly gauge?: GaugeKindName;
  /** The sensor's fault, or null. */
  readonly alarm: string | null;
}

/** Hysteresis: the reported level changes once the estimate is this far outside it. */
const LAG_PERCENT = 0.5;
/** The estimate approaches 0 and 100 asymptotically, so within this margin it has arrived. */
const END_PERCENT = 0.05;
/** No sensor can distinguish a smaller current from its own offset. */
const MIN_CHARGING_AMPS = 0.02;
/** The time constant for smoothing the current. */
const AMPS_MS = 1000;
/** For this long after work above this C-rate, a short inflow comes from braking motors. */
const BRAKING = { withinMs: 1_800_000, perAh: 0.5, longestMs: 90_000 };
/** A load this soon after Roost's own drive belongs to that drive, which a charger may follow. */
const AFTER_DRIVE_MS = 3000;
/** A drive this soon after a charge leaves the pad, so work follows it. */
const AFTER_CHARGE_MS = 60_000;

export class BatteryGauge {
  private readonly watch: BatteryWatch;
  private readonly estimate: BatteryEstimate;
  private readonly chargingAmps: number;
  private readonly heavyAmps: number;
  private droveMs = Number.NEGATIVE_INFINITY;
  private brakingUntilMs = Number.NEGATIVE_INFINITY;
  private noInflowMs = Number.NEGATIVE_INFINITY;
  private chargedMs = Number.NEGATIVE_INFINITY;
  private hasBraked = false;
  private shown: number | null = null;
  private meanAmps: number | null = null;
  private isCharging = false;
  private readMs = Number.NEGATIVE_INFINITY;
  private lastMs = Number.NEGATIVE_INFINITY;
  /** The motors ran since the last reading. */
  private drove = false;
  /** A driver's fault. If only the current sensor has failed, the voltage is still used. */
  private driverFault: string | null = null;

  /** Pass an `estimate` to keep its count when a board reconnects. */
  constructor(battery: BatteryBoard, nowMs: number, estimate = new BatteryEstimate(battery)) {
    this.watch = new BatteryWatch(battery, nowMs);
    this.estimate = estimate;
    this.heavyAmps = BRAKING.perAh * battery.capacityAh;
    this.chargingAmps = Math.max(MIN_CHARGING_AMPS, CHARGING_PER_AH * battery.capacityAh);
  }

  state(): BatteryState {
    const broken = this.watch.fault;
    return {
      percent: broken === null ? this.shown : null,
      charging: broken === null && this.meanAmps !== null ? this.isCharging : null,
      ...(this.shown !== null && { gauge: this.meanAmps === null ? 'voltage' : 'fuel' }),
      alarm: broken ?? this.driverFault,
    };
  }

  /** Records that the motors have run since the last reading. */
  driving(): void {
    this.drove = true;
  }

  /** Processes the latest reading (null without a voltage) and the drivers' fault. */
  note(reading: BatteryReading | null, fault: string | null, nowMs: number): void {
    this.driverFault = fault;
    if (reading === null || reading.atMs <= this.readMs) {
      this.watch.missing(reading === null ? fault : null, nowMs);
      return;
    }
    this.readMs = reading.atMs;
    const driving = this.drove;
    this.drove = false;
    if (driving) this.droveMs = reading.atMs;
    if (!this.watch.note(reading, driving)) return;
    this.estimate.note(reading, driving);
    this.noteAmps(reading.amps, reading.atMs);
    this.show(this.estimate.percent!);
  }

  private noteAmps(amps: number | null, atMs: number): void {
    const sinceMs = atMs - this.lastMs;
    this.lastMs = atMs;
    if (amps === null) {
      this.meanAmps = null;
      return;
    }
    this.meanAmps = approach(this.meanAmps ?? amps, amps, sinceMs / AMPS_MS);
    const mayBeBraking = this.noteBraking(this.meanAmps, atMs);
    // Hysteresis down to half the threshold, so that noise does not toggle the flag.
    if (this.meanAmps > this.chargingAmps) this.isCharging = !mayBeBraking;
    else if (this.meanAmps < this.chargingAmps / 2) this.isCharging = false;
  }

  /** Returns whether an inflow may come from braking motors. */
  private noteBraking(amps: number, atMs: number): boolean {
    if (atMs - this.droveMs < AFTER_DRIVE_MS) {
      const isLeaving = this.hasBraked && atMs - this.chargedMs < AFTER_CHARGE_MS;
      this.brakingUntilMs = isLeaving ? atMs + BRAKING.withinMs : atMs;
    } else if (-amps > this.heavyAmps) {
      this.brakingUntilMs = atMs + BRAKING.withinMs;
      this.chargedMs = Number.NEGATIVE_INFINITY;
    }
    if (amps < this.chargingAmps / 2) this.noInflowMs = atMs;
    const hasLasted = atMs >= this.noInflowMs + BRAKING.longestMs;
    if (hasLasted) this.chargedMs = atMs;
    const mayBeBraking = !hasLasted && atMs < this.brakingUntilMs;
    this.hasBraked ||= mayBeBraking && amps > this.chargingAmps;
    return mayBeBraking;
  }

  private show(percent: number): void {
    const { shown } = this;
    const whole = Math.floor(percent + END_PERCENT);
    const below = shown !== null && percent < shown - LAG_PERCENT;
    const above = shown !== null && percent >= shown + 1 + LAG_PERCENT;
    const atEnd = percent <= END_PERCENT || percent >= 100 - END_PERCENT;
    if (shown === null || below || above || atEnd) this.shown = whole;
  }
}
