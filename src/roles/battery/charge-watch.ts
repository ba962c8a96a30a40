/** Follows the battery through a visit to a pad, and teaches the estimator what the visit has shown. */
import type { PadIndex } from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import {
  type ChargeProgress,
  type ChargeVerdict,
  type Slip,
  stallTimes,
} from './charge-verdict.ts';
import type { Estimator } from './estimator.ts';
import type { Stop } from './full-level.ts';
import { JUMP, LOAD_SETTLES, SUDDEN } from './gauge.ts';
import type { Activity } from './rates.ts';
import {
  beginVisit,
  type ChargeReport,
  excludeInterval,
  hasGainedDuringAlarm,
  updateVisit,
  type Visit,
} from './visit.ts';

/** A resting robot draws at least this share of its working power. */
const MIN_REST_SHARE = 0.1;

export class ChargeWatch {
  visit: (Visit & { readonly pad: PadIndex }) | null = null;
  /** The body's alarm is `harmless` after a gain, and may mean a `pause` if it began on a pad. */
  private alarm: { text: string | null; is: 'harmless' | 'pause' | 'unclear' } | null = null;
  /** When the pad's controller or the program was last found unreachable; null while both respond. */
  private unreachableAtMs: number | null = null;
  /** The last visit if its charge stopped, and whether the next one has then stalled too. */
  private slip: (Slip & { readonly pad: PadIndex; readonly isFutile?: true }) | null = null;
  /** See `ChargeProgress`. */
  isKnownToPause = false;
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

  /** Learns from a body report. `activity` is what the battery was being used for. */
  observe(report: BodyReport, activity: Activity, nowMs: number): void {
    const { estimator } = this;
    // Without a reading, only these show that the time on the pad adds nothing.
    const isOff =
      estimator.percent === null && (this.visit?.isPaused || this.unreachableAtMs !== null);
    const hasRisen = estimator.learn(isOff ? null : activity, this.visit?.pad ?? null, nowMs);
    const text = report.alarm;
    if (text !== this.alarm?.text) this.alarm = { text, is: this.visit ? 'pause' : 'unclear' };
    if (!this.visit) return;
    const visit = updateVisit(this.visit, nowMs, {
      ...this.interpret(report),
      isSettling: nowMs < this.visit.sinceMs + LOAD_SETTLES * this.settleMs,
      noise: estimator.gauge.noise + (estimator.cycle.timer?.mayBeRecovery ? SUDDEN : 0),
    });
    this.visit = { ...this.visit, ...visit };
    estimator.cycle.timer?.notePause(visit.isPaused);
    if (this.slip && visit.hasGained) {
      this.isKnownToPause = !!this.slip.isFutile;
      this.slip = null;
    }
    const isRising = hasRisen || (visit.isTimed && visit.hasGained);
    if (isRising && hasGainedDuringAlarm(visit)) this.alarm = { text, is: 'harmless' };
  }

  private interpret(report: BodyReport): ChargeReport {
    const { cycle, gauge } = this.estimator;
    const timed = cycle.timed?.isRunning ? cycle.timed.percent : null;
    return {
      ...report,
      ...(this.alarm?.is === 'harmless' && { alarm: null }),
      ...(timed !== null && { batteryPercent: timed, reading: gauge.level }),
    };
  }

  begin(report: BodyReport, pad: PadIndex, nowMs: number): void {
    if (this.slip?.pad !== pad || nowMs >= this.slip.untilMs) this.slip = null;
    this.visit = { ...beginVisit(nowMs, this.interpret(report)), pad };
  }

  /** The robot is off the contacts, or about to leave them. */
  end(): void {
    this.visit = null;
    this.unreachableAtMs = null;
  }

  /** Time during which the pad's controller or the program is unreachable does not count toward the timeouts. */
  noteReachability(isReachable: boolean, nowMs: number): void {
    if (this.visit && this.unreachableAtMs !== null)
      this.visit = { ...this.visit, ...excludeInterval(this.visit, this.unreachableAtMs, nowMs) };
    this.unreachableAtMs = isReachable ? null : nowMs;
  }

  /** How the level has risen. A return to a stop continues the charge before it. */
  private get gain(): Stop['gain'] {
    const { full, kind, gauge } = this.estimator;
    const { timer } = this.estimator.cycle;
    const { firstPercent, maxPercent, gainedAtMs, sinceMs, noCurrentAtMs, flowedMs } = this.visit!;
    const points = maxPercent! - firstPercent!;
    // A coarse gauge may show a whole step for a single point.
    const isStep = points > 0 && points <= 2 * gauge.seenStep && gauge.seenStep >= SUDDEN;
    if (kind.followsVoltage || (isStep && !timer?.ramp.pointMs)) return undefined;
    const ms = gainedAtMs - sinceMs;
    const hasEnded =
      noCurrentAtMs !== null &&
      flowedMs > 0 &&
      points >= SUDDEN &&
      ms < 2 * LOAD_SETTLES * this.settleMs;
    if (ms > 0 && points > 0 && (hasEnded || timer?.ramp.pointMs))
      return { pointMs: ms / points, ms };
    if (points < JUMP) return full.isAtStop(maxPercent!) ? full.stop!.gain : undefined;
    // A voltage rises suddenly too, but less far, and the current goes on.
    const mayBeLift =
      kind.name === null &&
      noCurrentAtMs === null &&
      (timer?.sudden ?? 0) >= SUDDEN &&
      points < 4 * JUMP;
    return mayBeLift || 2 * (timer?.jump ?? 0) > points ? undefined : { pointMs: ms / points, ms };
  }

  /** Only during a visit. */
  progress(
    turn: Pick<ChargeProgress, 'turnSinceMs' | 'staleMs' | 'isPadKnown'>,
    nowMs: number,
  ): ChargeProgress {
    const { estimator } = this;
    const { percent, uncertainty, limit, gauge, cycle, time, rates } = estimator;
    const { stop, highest } = estimator.full;
    const { gain } = this;
    const visit = this.visit!;
    const { pad, maxPercent: top, peakAtMs: atMs } = visit;
    // A voltage shows a slow charge late, so it gets twice the time.
    const modelMs = estimator.followsVoltage ? 2 * time.percentMs(pad) : null;
    return {
      visit,
      percent,
      uncertainty,
      highest,
      limit,
      stop,
      slip: this.slip,
      isKnownToPause: this.isKnownToPause,
      seenUncertainty: uncertainty - gauge.maxStep + gauge.seenStep,
      isCoarse: gauge.seenStep >= SUDDEN,
      noise: gauge.noise,
      lostPercent: top === null ? 0 : estimator.usedSince({ percent: top, atMs }, nowMs),
      pointMs: modelMs ?? rates.chargePointMs(pad, top ?? 0) ?? gain?.pointMs ?? null,
      isTimeUp: !!cycle.timed?.isOver,
      isUnlifted: cycle.timed?.isRunning === false,
      gain,
      restPointMs: (estimator.review.workPointMs ?? 0) / MIN_REST_SHARE,
      ...turn,
    };
  }

  /** Learns where charges stop. */
  noteVerdict(verdict: ChargeVerdict, progress: ChargeProgress, nowMs: number): void {
    const { estimator } = this;
    const { visit } = progress;
    const top = visit.maxPercent ?? 0;
    this.followSlip(verdict, progress, nowMs);
    if (verdict === 'limit' && estimator.full.isAtStop(top)) estimator.full.confirmLimit(top);
    const hasStopped =
      ['stalled', 'paused', 'slipped'].includes(verdict) ||
      (verdict === 'give-way' && !visit.isTimed && nowMs >= stallTimes(progress).guessAtMs);
    if (hasStopped && !visit.isPaused && (visit.hasGained || visit.flowedMs > 0))
      estimator.full.noteStop({ percent: top, atMs: nowMs, gain: progress.gain });
  }

  private followSlip(verdict: ChargeVerdict, progress: ChargeProgress, nowMs: number): void {
    const { hasGained, flowedMs, firstPercent, percent } = progress.visit;
    const docksAgain = verdict === 'slipped' || (verdict === 'stalled' && hasGained);
    if (!this.slip && !docksAgain) return;
    const { doubtAtMs, pauseEndsAtMs } = stallTimes(progress);
    if (docksAgain) {
      // Noise can pass for a gain on a dead pad, but leaves the level no higher.
      const hasCharged = flowedMs > 0 || percent! > firstPercent!;
      this.slip = hasCharged ? { pad: this.visit!.pad, hasGained, untilMs: pauseEndsAtMs } : null;
      this.isKnownToPause = false;
    } else if (nowMs >= doubtAtMs) this.slip &&= { ...this.slip, isFutile: true };
  }
}
