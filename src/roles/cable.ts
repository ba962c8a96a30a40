/**
 * Decides whether a robot is on a cable: a charge has begun away from the pads. A solar panel or a
 * sloppy program reports the same, so the battery level has to confirm it.
 */
import type { BodyReport } from './body.ts';
import { type Charge, ChargeDetector } from './charging/charge-detector.ts';
import { type Estimator, LOAD_SETTLES, type Mark } from './charging/estimator.ts';
import type { Sensors } from './sensors.ts';

const MINUTE_MS = 60_000;
const NEVER = Number.POSITIVE_INFINITY;
/** A cable adds this many points beyond the gauge's uncertainty, at a rate that fills a battery in 12 hours. */
const RISE = { points: 2, pointMs: 7 * MINUTE_MS } as const;
/** The loss that refutes a cable. A charger lets a battery that it has filled sink further. */
const LOSS = { unconfirmed: 2, confirmed: 10 } as const;
/** At first, a small loss may be noise that the robot has not learned yet. */
const NOISE_SETTLES = 100;
/** Within this many points of the battery's limit, a charger slows down, and then switches off. */
const FULL_POINTS = 5;
/** A robot that works for this long while it reports a charge has another source of power. */
const WORKS_CHARGING_MS = 5 * MINUTE_MS;
/** A refuted signal counts again once it has been off for longer than a night. */
const DISTRUST_MS = 24 * 60 * MINUTE_MS;
/** The alarm waits, because a robot that was put on a pad may report the charge before the docking. */
const ALARM_SETTLES = 2;

interface Session {
  readonly sinceMs: number;
  /** The level once the battery has recovered from its load; null while the gauge is silent. */
  from: Mark | null;
  peak: number;
  offSinceMs: number;
  hasLasted: boolean;
}

export class Cable {
  /** `charging` has been off away from the pads, and is not refuted. This survives restarts. */
  isSignalTrusted: boolean;
  /** When `update` must be called again with the same report. */
  dueMs = NEVER;
  private charge: Charge = 'no';
  private session: Session | null = null;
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
    return this.session?.hasLasted ?? false;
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
      this.session ??= { sinceMs: nowMs, from: null, peak: 0, offSinceMs: NEVER, hasLasted: false };
    if (this.session) this.follow(this.session, report, nowMs);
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

  private follow(session: Session, report: BodyReport, nowMs: number): void {
    const { charging, paused, batteryPercent: percent } = report;
    const isSettling = nowMs <= session.sinceMs + LOAD_SETTLES * this.settleMs;
    if (percent !== null && (isSettling || !session.from)) {
      session.from = { percent, atMs: nowMs };
      session.peak = percent;
    }
    session.peak = Math.max(session.peak, percent ?? 0);
    session.offSinceMs = charging || paused ? NEVER : Math.min(session.offSinceMs, nowMs);
    const alarmAtMs = session.sinceMs + ALARM_SETTLES * this.settleMs;
    session.hasLasted = nowMs >= alarmAtMs;
    const endMs = this.endMs(session, report);
    if (nowMs >= endMs) this.dismiss(report, nowMs);
    else this.dueMs = Math.min(this.dueMs, endMs, session.hasLasted ? NEVER : alarmAtMs);
  }

  /** When the robot counts as unplugged, unless its report changes. */
  private endMs({ sinceMs, from, peak, offSinceMs }: Session, report: BodyReport): number {
    const { limit, uncertainty, gauge } = this.estimator;
    const isFull = peak >= (limit ?? 100) - FULL_POINTS;
    const lost = peak - (report.batteryPercent ?? peak) - 2 * gauge.noise;
    if (offSinceMs !== NEVER) {
      // Without current or a reading, only a falling level shows that the cable is gone.
      const isUnclear = report.charging === null || isFull;
      return isUnclear && lost < 1 ? NEVER : offSinceMs + this.settleMs;
    }
    const points = RISE.points + uncertainty;
    const isConfirmed = !from || isFull || peak - from.percent >= points;
    if (lost >= LOSS.confirmed) return sinceMs;
    if (isConfirmed) return NEVER;
    if (lost >= LOSS.unconfirmed) return sinceMs + NOISE_SETTLES * this.settleMs;
    return report.paused ? NEVER : from.atMs + (points + uncertainty - 1) * RISE.pointMs;
  }
}
