/**
 * Debounces the reports of a robot's body. No decision rests on a single reading: a change that the
 * last command does not explain must persist before it is accepted.
 */

import type { Estimator } from '../battery/estimator.ts';
import type { BodyCommand, BodyReport, DockState } from '../body.ts';
import type { Parking } from './parking.ts';

/** Fractions of `settleMs`. Contact bounce is shorter than battery sag. */
const SIGNAL_SHARE = 1 / 3;
/** Kept short, because every pad handover waits for this delay. */
const CLEAR_SHARE = 1 / 6;
/** After this many consecutive false `docked` readings, a single one no longer blocks the pads. */
const FALSE_DOCKINGS = 3;
/** A parked robot is idle, whatever its program had planned. */
const WITHOUT_JOBS = { activity: 'idle', needPercent: undefined } as const;

/** A value whose changes take effect after a delay. */
export class Debounced<Value> {
  value: Value;
  /** Infinite while the reading agrees with `value`. */
  dueMs = Number.POSITIVE_INFINITY;

  constructor(value: Value) {
    this.value = value;
  }

  update(reading: Value, delayMs: number, nowMs: number): void {
    this.dueMs = Math.min(this.dueMs, nowMs + delayMs);
    if (nowMs >= this.dueMs) this.value = reading;
    if (reading === this.value) this.dueMs = Number.POSITIVE_INFINITY;
  }
}

export class Sensors {
  /** The latest unfiltered report. */
  raw: BodyReport;
  filtered: BodyReport;
  private readonly estimator: Estimator;
  /** When `update` must be called again with the same report; infinite for never. */
  dueMs = Number.POSITIVE_INFINITY;
  /** The body is on a pad or still leaving it. One that approaches again may dock anywhere. */
  wasDocked: boolean;
  /** The body has reported driving onto its pad by itself, so no person has put it there. */
  hasDockedUnbidden = false;
  private readonly place: Debounced<DockState>;
  private readonly charging: Debounced<boolean | null>;
  private falseDockings = 0;
  /** Until this time, an `away` that was accepted immediately may turn out to be a bounce. */
  private mayBounceUntilMs = Number.NEGATIVE_INFINITY;
  private readonly settleMs: number;
  private readonly parking: Pick<Parking, 'isOn'>;

  constructor(
    report: BodyReport,
    settleMs: number,
    estimator: Estimator,
    parking: Pick<Parking, 'isOn'>,
  ) {
    this.parking = parking;
    this.raw = report;
    this.filtered = report;
    this.estimator = estimator;
    this.place = new Debounced(report.place);
    this.charging = new Debounced(report.charging);
    // A body that was told to leave before a restart may still stand on the contacts.
    this.wasDocked = report.place === 'docked' || report.place === 'leaving';
    this.settleMs = settleMs;
  }

  /** The dock signal keeps flickering on while the robot is away. */
  get isDockErratic(): boolean {
    return this.falseDockings >= FALSE_DOCKINGS;
  }

  /** The gauge is broken. Without an alarm, the first reading may just be pending. */
  get hasNoLevel(): boolean {
    const { batteryPercent, alarm } = this.filtered;
    return batteryPercent === null && (alarm !== null || this.estimator.gauge.isLost);
  }

  /** When a reported `away` will be accepted; null if none is being debounced. */
  get clearAtMs(): number | null {
    return this.raw.place === 'away' && this.place.value !== 'away' ? this.place.dueMs : null;
  }

  /** True at the first sign of docking: other robots must keep off before this one acts on it. */
  get mayBeDocked(): boolean {
    return this.filtered.place === 'docked' || (this.raw.place === 'docked' && !this.isDockErratic);
  }

  /** With `isLeaseEnding`, a departure is not debounced. */
  update(
    report: BodyReport,
    lastCommand: BodyCommand['do'],
    isLeaseEnding: boolean,
    nowMs: number,
    criticalBelow: number,
  ): void {
    const { estimator, place, charging, settleMs } = this;
    const { raw: before } = this;
    const wasInDoubt = before.place === 'docked' && place.value !== 'docked';
    this.raw = report;
    this.noteArrival(before, lastCommand);
    this.debouncePlace(before, lastCommand, isLeaseEnding, nowMs);
    const isDocked = place.value === 'docked';
    if (isDocked) this.falseDockings = 0;
    else if (wasInDoubt && report.place !== 'docked') this.falseDockings += 1;
    this.trackContacts(before, wasInDoubt, nowMs);
    const isMeasured = isDocked && report.charging !== null && charging.value !== null;
    charging.update(report.charging, isMeasured ? SIGNAL_SHARE * settleMs : 0, nowMs);
    estimator.read({ ...report, place: place.value }, lastCommand, nowMs, criticalBelow);
    this.dueMs = Math.min(estimator.dueMs, place.dueMs, charging.dueMs);
    this.filtered = {
      ...report,
      place: place.value,
      charging: charging.value,
      batteryPercent: estimator.percent,
      ...(this.parking.isOn && WITHOUT_JOBS),
    };
  }

  private noteArrival(before: BodyReport, lastCommand: BodyCommand['do']): void {
    if (this.raw.place !== 'docked' || before.place === 'docked') return;
    const wasSent = lastCommand === 'approach' || lastCommand === 'stop';
    this.hasDockedUnbidden = before.place === 'approaching' && !wasSent;
  }

  private debouncePlace(
    before: BodyReport,
    lastCommand: BodyCommand['do'],
    isLeaseEnding: boolean,
    nowMs: number,
  ): void {
    const { raw, place, settleMs } = this;
    // A body that skips `leaving` has still left the contacts.
    if (lastCommand === 'leave' && place.value === 'docked' && raw.place === 'away')
      place.update('leaving', 0, nowMs);
    // Putting a robot on its contacts may end its fault, and the next command depends on them.
    const isRecoveredOnPad = raw.place === 'docked' && !!before.fault && !raw.fault;
    const share = isRecoveredOnPad ? 0 : this.shareFor(raw.place, lastCommand, isLeaseEnding);
    place.update(raw.place, share * settleMs, nowMs);
  }

  /** Updates `wasDocked`. `wasInDoubt`: the last report was a `docked` that had yet to be accepted. */
  private trackContacts(before: BodyReport, wasInDoubt: boolean, nowMs: number): void {
    const { raw, place, settleMs } = this;
    // A body that starts a new approach has been away, however briefly.
    if (before.place === 'away' && raw.place === 'approaching') this.wasDocked = false;
    if (this.wasDocked || wasInDoubt) this.mayBounceUntilMs = nowMs + CLEAR_SHARE * settleMs;
    // Example: a contact bounces during undocking, so the body reports `away`, then `leaving` again.
    const wasAwayByGuess = before.place === 'away' && !!before.isPlaceGuessed;
    const mayHaveBeenDocked = wasInDoubt || wasAwayByGuess || nowMs < this.mayBounceUntilMs;
    const isOnContacts = place.value === 'docked' || (raw.place === 'leaving' && mayHaveBeenDocked);
    // A body that cannot get away from a pad blocks it, even if it never reached the contacts.
    const isStuck = !!raw.isStranded || raw.reachablePad !== undefined;
    const isStillLeaving = place.value === 'leaving' && (this.wasDocked || isStuck);
    this.wasDocked = isOnContacts || isStillLeaving;
  }

  private shareFor(
    reported: DockState,
    lastCommand: BodyCommand['do'],
    isLeaseEnding: boolean,
  ): number {
    if (lastCommand !== 'leave' && this.place.value === 'docked') return SIGNAL_SHARE;
    if (reported === 'away' && this.wasDocked) return isLeaseEnding ? 0 : CLEAR_SHARE;
    if (lastCommand === 'leave') return 0;
    return reported === 'docked' && lastCommand !== 'approach' ? SIGNAL_SHARE : 0;
  }
}
