/**
 * Decides whether a robot is on a cable: a charge has begun away from the pads. A solar panel or a
 * sloppy program reports the same, so the battery level has to confirm it.
 */

import { type Charge, ChargeDetector } from '../battery/charge-detector.ts';
import type { Estimator } from '../battery/estimator.ts';
import type { BodyReport } from '../body.ts';
import { CableSession } from './cable-session.ts';
import type { Sensors } from './sensors.ts';

const MINUTE_MS = 60_000;
const NEVER = Number.POSITIVE_INFINITY;
/** A robot that works for this long while it reports a charge has another source of power. */
const WORKS_CHARGING_MS = 5 * MINUTE_MS;
/** A refuted signal counts again once it has been off for longer than a night. */
const DISTRUST_MS = 24 * 60 * MINUTE_MS;
/** The alarm waits, because a robot that was put on a pad may report the charge before the docking. */
const ALARM_SETTLES = 2;

export class Cable {
  /** `charging` has been off away from the pads, and is not refuted. This survives restarts. */
  isSignalTrusted: boolean;
  /** When `update` must be called again with the same report. */
  dueMs = NEVER;
  private charge: Charge = 'no';
  private session: CableSession | null = null;
  private hasLasted = false;
  private distrustedUntilMs = Number.NEGATIVE_INFINITY;
  private worksChargingSinceMs = NEVER;
  private readonly detector: ChargeDetector;
  private readonly estimator: Estimator;
  private readonly settleMs: number;

  constructor(estimator: Estimator, settleMs: number, isSignalTrusted: boolean) {
    this.estimator = estimator;
    this.settleMs = settleMs;
    this.isSignalTrusted = isSignalTrusted;
    this.detector = new ChargeDetector(settleMs);
  }

  get isAttached(): boolean {
    return this.session !== null;
  }

  /** True from the first sign. That is enough not to start a move, but not to interrupt one. */
  get mayBeAttached(): boolean {
    return this.isAttached || this.charge !== 'no';
  }

  get needsAlarm(): boolean {
    return this.isAttached && this.hasLasted;
  }

  update({ raw, filtered: report, wasDocked }: Sensors, isWorking: boolean, nowMs: number): void {
    const { detector } = this;
    this.dueMs = NEVER;
    // A docking that is not confirmed yet may or may not explain the charge.
    if (raw.place === 'docked' && !wasDocked) return;
    const isAway = report.place === 'away';
    this.judgeSignal(isAway ? report.charging : null, isWorking, nowMs);
    if (wasDocked || !this.isSignalTrusted) {
      detector.reset();
      this.charge = 'no';
      this.session = null;
      return;
    }
    // The contacts may close before an approach ends.
    this.charge = detector.update(isAway ? report : { ...report, charging: null }, nowMs);
    if (this.charge === 'started') this.dueMs = detector.steadyAtMs;
    if (this.charge === 'steady')
      this.session ??= new CableSession(this.estimator, this.settleMs, nowMs);
    if (this.session) this.follow(this.session, report, nowMs);
  }

  private follow(session: CableSession, report: BodyReport, nowMs: number): void {
    session.update(report, nowMs);
    const endMs = session.endMs(report);
    const alarmAtMs = session.sinceMs + ALARM_SETTLES * this.settleMs;
    this.hasLasted = nowMs >= alarmAtMs;
    if (nowMs >= endMs) this.dismiss(report, nowMs);
    else this.dueMs = Math.min(this.dueMs, endMs, this.hasLasted ? NEVER : alarmAtMs);
  }

  /** There is no cable. If the robot still reports a charge, that has another source. */
  dismiss({ charging }: BodyReport, nowMs: number): void {
    if (charging) this.distrust(nowMs);
    this.charge = 'no';
    this.session = null;
  }

  private judgeSignal(charging: boolean | null, isWorking: boolean, nowMs: number): void {
    const isDistrusted = nowMs < this.distrustedUntilMs;
    const worksCharging = charging && isWorking && !this.mayBeAttached;
    this.worksChargingSinceMs = worksCharging ? Math.min(this.worksChargingSinceMs, nowMs) : NEVER;
    const hasWorked = nowMs >= this.worksChargingSinceMs + WORKS_CHARGING_MS;
    if (charging && (isDistrusted || hasWorked)) this.distrust(nowMs);
    else if (charging === false && !isDistrusted) this.isSignalTrusted = true;
  }

  private distrust(nowMs: number): void {
    this.isSignalTrusted = false;
    this.distrustedUntilMs = nowMs + DISTRUST_MS;
  }
}
