/**
 * A pad's operator alarms: a fault, contact without a lease, or an admitted robot that never
 * arrives. Only the most severe alarm is active, and each is reported once.
 */
import type { Alarm, MemberIndex } from '../protocol/index.ts';
import { alarmOf, faultOf, type PadReport } from './body.ts';

/** Without contact this long after admission, either the robot is lost or the sensor has failed. */
const NO_CONTACT_MS = 120_000;

const UNLEASED_CONTACT: Alarm = {
  code: 'pad-blocked',
  reason: 'the pad is blocked: something is on its contacts without a lease',
};
const MISSED: Alarm = {
  code: 'robot-not-docked',
  reason: 'the admitted robot has not docked; check whether it is stuck',
};

export class PadAlarms {
  /** The active alarm, which has already been reported. */
  current: Alarm | null = null;
  /** When `update` must run again without new input; null for never. */
  nextDeadlineMs: number | null = null;
  /** The leaseholder that has not made contact, and when that becomes an alarm. */
  private missing: { readonly robot: MemberIndex; readonly alarmAtMs: number } | null = null;

  /** Returns a new alarm to report, or null. `leased` is the robot that holds the lease. */
  update(report: PadReport, leased: MemberIndex | null, nowMs: number): Alarm | null {
    if (leased === null || report.contact !== false) this.missing = null;
    else if (this.missing?.robot !== leased)
      this.missing = { robot: leased, alarmAtMs: nowMs + NO_CONTACT_MS };
    const hasUnleasedContact = report.contact === true && leased === null;
    const missed = this.missing !== null && nowMs >= this.missing.alarmAtMs;
    this.nextDeadlineMs = this.missing && !missed ? this.missing.alarmAtMs : null;
    const alarm =
      faultOf(report) ??
      (hasUnleasedContact ? UNLEASED_CONTACT : null) ??
      (missed ? MISSED : null) ??
      alarmOf(report);
    const isNew = alarm !== null && alarm.reason !== this.current?.reason;
    this.current = alarm;
    return isNew ? alarm : null;
  }
}
