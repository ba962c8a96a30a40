/**
 * Decides whether a robot is on a cable. Its program may state that. Otherwise, a charge that has
 * begun away from the pads suggests it, and the battery level has to confirm it.
 */

import { type Charge, ChargeDetector } from '../battery/charge-detector.ts';
import type { Estimator } from '../battery/estimator.ts';
import type { BodyReport } from '../body.ts';
import { type ChargingSettings, SETTLE_MS } from '../charging/levels.ts';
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
/** How long a running program may take to report its current: at most, and after its first level. */
const FIRST_READING_SETTLES = { max: 100, afterLevel: 3 } as const;

export class Cable {
  /** `charging` has been off away from the pads, and is not refuted. This survives restarts. */
  isSignalTrusted: boolean;
  /** When `update` must be called again with the same report. */
  dueMs = NEVER;
  private isPlugged = false;
  private charge: Charge | 'unread' = 'no';
  private session: CableSession | null = null;
  private hasLasted = false;
  /** The current has ended away from the pad, perhaps before that departure was accepted. */
  private hasCurrentEnded = false;
  /** A robot that is known to have a current sensor waits until then for its first reading. */
  private unreadUntilMs: number;
  private distrustedUntilMs: number | null = null;
  private worksChargingSinceMs = NEVER;
  private readonly detector: ChargeDetector;
  private readonly estimator: Estimator;
  /** The owner has stated that a current away from the pads comes from the robot itself. */
  private readonly hasOnboardSource: boolean;
  private readonly settleMs: number;

  constructor(estimator: Estimator, settings: ChargingSettings, isSignalTrusted: boolean) {
    this.estimator = estimator;
    this.hasOnboardSource = settings.offDock === 'onboard';
    this.settleMs = settings.settleMs ?? SETTLE_MS;
    this.isSignalTrusted = isSignalTrusted;
    const awaitsReading = isSignalTrusted && !this.hasOnboardSource;
    this.unreadUntilMs = awaitsReading ? NEVER : Number.NEGATIVE_INFINITY;
    this.detector = new ChargeDetector(this.settleMs);
  }

  get isAttached(): boolean {
    return this.isPlugged || this.session !== null;
  }

  /** True from the first sign. That is enough not to start a move, but not to interrupt one. */
  get mayBeAttached(): boolean {
    return this.isAttached || this.charge !== 'no';
  }

  get needsAlarm(): boolean {
    return this.isPlugged || (this.session !== null && this.hasLasted);
  }

  get isSignalRefuted(): boolean {
    return !this.isSignalTrusted && this.distrustedUntilMs !== null;
  }

  /** What seems to be a cable may be a pad (dock-doubt.ts). */
  mayBePad({ isPlaceRemembered = false }: BodyReport): boolean {
    return isPlaceRemembered && !this.hasOnboardSource;
  }

  update(
    { raw, filtered: report, wasDocked }: Pick<Sensors, 'raw' | 'filtered' | 'wasDocked'>,
    isWorking: boolean,
    nowMs: number,
  ): void {
    this.dueMs = NEVER;
    this.isPlugged = !!report.isPlugged;
    this.hasCurrentEnded = raw.place === 'away' && (this.hasCurrentEnded || raw.charging === false);
    // A docking that is not confirmed yet may or may not explain the charge.
    if (raw.place === 'docked' && !wasDocked) return;
    this.judgeSignal(report.place === 'away' ? report.charging : null, isWorking, nowMs);
    const charge = this.readCharge(report, wasDocked, nowMs);
    const isInferred =
      report.isPlugged === undefined
        ? !this.hasOnboardSource
        : this.mayBePad(report) && charge !== 'unread';
    if (charge === null || !isInferred) {
      this.end();
      return;
    }
    this.charge = charge;
    if (charge === 'steady')
      this.session ??= new CableSession(this.estimator, this.settleMs, nowMs);
    if (this.session) this.follow(this.session, report, nowMs);
  }

  /** Null if a pad explains the signal, or if it is not trusted. */
  private readCharge(
    report: BodyReport,
    wasDocked: boolean,
    nowMs: number,
  ): Cable['charge'] | null {
    // A program counts as docked until its first report, which explains no charge in that report.
    if (wasDocked && report.isPlaceGuessed) return null;
    const { detector, settleMs } = this;
    const { place, charging, batteryPercent, fault } = report;
    const waitMs = FIRST_READING_SETTLES[batteryPercent === null ? 'max' : 'afterLevel'] * settleMs;
    if (wasDocked || charging !== null) this.unreadUntilMs = Number.NEGATIVE_INFINITY;
    else if (fault === null) this.unreadUntilMs = Math.min(this.unreadUntilMs, nowMs + waitMs);
    if (nowMs < this.unreadUntilMs) {
      this.dueMs = this.unreadUntilMs;
      return 'unread';
    }
    if (wasDocked && (this.hasCurrentEnded || this.mayBePad(report))) {
      // A current that outlasts the undocking counts, because the robot may not have moved.
      detector.update({ ...report, charging: false }, nowMs);
      return null;
    }
    if (wasDocked || report.isPlugged || this.isSignalRefuted) {
      detector.reset();
      return null;
    }
    // The contacts may close before an approach ends.
    const charge = detector.update(
      place === 'away' ? report : { ...report, charging: null },
      nowMs,
    );
    if (charge === 'started') this.dueMs = detector.steadyAtMs;
    return charge;
  }

  private follow(session: CableSession, report: BodyReport, nowMs: number): void {
    session.update(report, nowMs);
    const endMs = session.endMs(report);
    const alarmAtMs = session.wasBrief ? NEVER : session.sinceMs + ALARM_SETTLES * this.settleMs;
    this.hasLasted ||= nowMs >= alarmAtMs;
    if (nowMs >= endMs) this.dismiss(report, nowMs);
    else this.dueMs = Math.min(this.dueMs, endMs, this.hasLasted ? NEVER : alarmAtMs);
  }

  /** There is no cable. If the robot still reports a charge, that has another source. */
  dismiss({ charging }: BodyReport, nowMs: number): void {
    if (charging) this.distrust(nowMs);
    this.end();
  }

  end(): void {
    this.charge = 'no';
    this.session = null;
    this.hasLasted = false;
  }

  private judgeSignal(charging: boolean | null, isWorking: boolean, nowMs: number): void {
    const isDistrusted = nowMs < (this.distrustedUntilMs ?? nowMs);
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
