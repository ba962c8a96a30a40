/** Follows the battery through a visit to a pad, and teaches the estimator what the visit has shown. */
import type { PadIndex } from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import { type ChargeProgress, type ChargeVerdict, stallTimes } from './charge-verdict.ts';
import { type Activity, type BlindCharge, type Estimator, LOAD_SETTLES } from './estimator.ts';
import { SUDDEN } from './gauge.ts';
import {
  beginVisit,
  excludeInterval,
  hasGainedDuringAlarm,
  rebaseVisit,
  updateVisit,
  type Visit,
} from './visit.ts';

/** A resting robot draws at least this share of its working power. */
const MIN_REST_SHARE = 0.1;

interface Unmeasured extends BlindCharge {
  /** The body's alarm may have stopped the charge, so it is no evidence against the pad. */
  readonly hadAlarm: boolean;
}

export class ChargeWatch {
  visit: (Visit & { readonly pad: PadIndex }) | null = null;
  lastPercent: number | null = null;
  /** The reading was falling back at the last report. */
  private wasSettling = false;
  private unmeasured: Unmeasured | null = null;
  /** The body's alarm is `harmless` after a gain, and may mean a `pause` if it began on a pad. */
  private alarm: { text: string | null; is: 'harmless' | 'pause' | 'unclear' } | null = null;
  /** When the pad's controller was last found unreachable; null while it responds. */
  private unreachableAtMs: number | null = null;
  private readonly estimator: Estimator;
  private readonly settleMs: number;

  constructor(estimator: Estimator, settleMs: number) {
    this.estimator = estimator;
    this.settleMs = settleMs;
  }

  /** Only an alarm, which may be about anything, counts as a pause. */
  get isPauseUnclear(): boolean {
    const { visit, alarm } = this;
    return !!visit?.isPaused && visit.pausedAtPercent === null && alarm?.is === 'unclear';
  }

  forget(): void {
    this.unmeasured = null;
  }

  /** Learns from a body report. `activity` is what the battery was being used for. */
  observe(report: BodyReport, activity: Activity, nowMs: number): void {
    const { estimator } = this;
    const { chargeSamples, percent, offset } = estimator;
    estimator.learn(activity, this.visit?.pad ?? null, nowMs);
    this.lastPercent = percent ?? this.lastPercent;
    const hasSettled = this.wasSettling && !offset.isSettling && !!offset.points;
    this.wasSettling = offset.isSettling;
    const text = report.alarm;
    if (text !== this.alarm?.text) this.alarm = { text, is: this.visit ? 'pause' : 'unclear' };
    if (!this.visit) return;
    let visit = updateVisit(this.visit, nowMs, {
      ...this.withoutHarmlessAlarm(report),
      isLifted: offset.isLifted,
      isSettling: nowMs < this.visit.sinceMs + LOAD_SETTLES * this.settleMs,
      noise: estimator.gauge.noise,
    });
    if (hasSettled && percent !== null) visit = rebaseVisit(visit, { percent, atMs: nowMs });
    this.visit = { ...this.visit, ...visit };
    const isRising = estimator.chargeSamples > chargeSamples;
    if (isRising && hasGainedDuringAlarm(visit)) this.alarm = { text, is: 'harmless' };
  }

  /** The result of a blind charge, as soon as the gauge of the undocked robot shows it. */
  takeResult(nowMs: number): (Unmeasured & { readonly hasWorked: boolean }) | null {
    const { unmeasured, estimator } = this;
    const { percent } = estimator;
    if (!unmeasured || percent === null || estimator.isSettling) return null;
    this.unmeasured = null;
    const hasWorked = estimator.noteBlindCharge(unmeasured, { percent, atMs: nowMs });
    return hasWorked === null ? null : { ...unmeasured, hasWorked };
  }

  private withoutHarmlessAlarm(report: BodyReport): BodyReport {
    return this.alarm?.is === 'harmless' ? { ...report, alarm: null } : report;
  }

  begin(report: BodyReport, pad: PadIndex, nowMs: number): void {
    this.unmeasured = null;
    this.visit = { ...beginVisit(nowMs, this.withoutHarmlessAlarm(report), this.lastPercent), pad };
  }

  /** The robot is off the contacts, or about to leave them. */
  end(goal: number, isComplete: boolean, nowMs: number): void {
    const { visit } = this;
    if (visit?.blind && !visit.isPaused)
      this.unmeasured = {
        pad: visit.pad,
        firstPercent: visit.firstPercent!,
        fromPercent: visit.blind.percent,
        tookMs: (visit.dryAtMs ?? nowMs) - visit.blind.atMs,
        goal,
        isComplete,
        hadAlarm: visit.alarm !== null,
        hasFlowed: visit.flowedMs > 0,
      };
    this.visit = null;
    this.unreachableAtMs = null;
  }

  /** Time during which the pad's controller is unreachable does not count toward the timeouts. */
  noteReachability(isReachable: boolean, nowMs: number): void {
    if (this.visit && this.unreachableAtMs !== null)
      this.visit = { ...this.visit, ...excludeInterval(this.visit, this.unreachableAtMs, nowMs) };
    this.unreachableAtMs = isReachable ? null : nowMs;
  }

  /** Only during a visit. */
  progress(
    turn: Pick<ChargeProgress, 'turnSinceMs' | 'staleMs' | 'isPadKnown'>,
    nowMs: number,
  ): ChargeProgress {
    const { estimator } = this;
    const { percent, uncertainty, highest, limit, stop, gauge } = estimator;
    const visit = this.visit!;
    const { pad, maxPercent: top, peakAtMs: atMs } = visit;
    return {
      visit,
      percent,
      uncertainty,
      highest,
      limit,
      stop,
      seenUncertainty: uncertainty - gauge.maxStep + gauge.seenStep,
      isCoarse: gauge.seenStep >= SUDDEN,
      noise: gauge.noise,
      lostPercent: top === null ? 0 : estimator.usedSince({ percent: top, atMs }, nowMs),
      pointMs: estimator.chargePointMs(pad, top ?? 0),
      blindPointMs: estimator.blindPointMs(pad),
      restPointMs: (estimator.workPointMs ?? 0) / MIN_REST_SHARE,
      ...turn,
    };
  }

  /** Learns where charges stop. */
  noteVerdict(verdict: ChargeVerdict, progress: ChargeProgress, nowMs: number): void {
    const { estimator } = this;
    const { visit } = progress;
    const top = visit.maxPercent ?? 0;
    if (verdict === 'limit' && estimator.isAtStop(top)) estimator.confirmLimit(top);
    const hasStopped =
      ['stalled', 'paused', 'slipped'].includes(verdict) ||
      (verdict === 'give-way' && !visit.blind && nowMs >= stallTimes(progress).guessMs);
    if (hasStopped && !visit.isPaused && (visit.hasGained || visit.flowedMs > 0))
      estimator.noteStop({ percent: top, atMs: nowMs });
  }
}
