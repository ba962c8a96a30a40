/** Learns from the settled reading after a charge: the kind of gauge, the time, and whether the pad works. */
import type { PadIndex } from '../../protocol/index.ts';
import type { ChargeTime } from './charge-time.ts';
import type { ChargeTimer } from './charge-timer.ts';
import type { FullLevel } from './full-level.ts';
import { FULL_READING, JUMP, LOAD_SETTLES, SUDDEN } from './gauge.ts';
import type { GaugeKind } from './gauge-kind.ts';
import type { Rates } from './rates.ts';
import type { Cycle, Settling } from './settling.ts';
import type { WorkCurve } from './work-curve.ts';

export interface ReviewParts {
  readonly kind: GaugeKind;
  readonly rates: Rates;
  readonly curve: WorkCurve;
  readonly full: FullLevel;
  readonly time: ChargeTime;
  readonly settleMs: number;
}

interface Result {
  readonly pad: PadIndex;
  readonly tookMs: number;
  /** Null if the charge was too short to tell, or the battery may have been full. */
  readonly hasWorked: boolean | null;
}

export class ChargeReview {
  /** Such a stay teaches nothing: its power may pause, and a departure may not have taken place. */
  private wasStranded = false;
  private result: Result | null = null;
  /** Without a work curve, only the discharge shows what the work while settling has used. */
  private unlearned: (Cycle & { readonly usedMs: number }) | null = null;
  private readonly parts: ReviewParts;

  constructor(parts: ReviewParts) {
    this.parts = parts;
  }

  /** The time in which work uses a point; null if unknown. */
  get workPointMs(): number | null {
    const { kind, curve, rates } = this.parts;
    const meanMs = kind.followsVoltage || kind.isSagging ? curve.meanMs : null;
    return meanMs ?? rates.pointMs.working ?? null;
  }

  /** The battery is as slow as a real one. */
  get isReal(): boolean {
    return (this.workPointMs ?? 0) > LOAD_SETTLES * this.parts.settleMs;
  }

  takeResult(): Result | null {
    const { result } = this;
    this.result = null;
    return result;
  }

  noteDocking(nowMs: number): void {
    this.parts.curve.endDischarge();
    this.learn(nowMs);
    this.wasStranded = false;
  }

  noteStay(timer: ChargeTimer, { isStranded }: { readonly isStranded: boolean }): void {
    this.wasStranded ||= isStranded;
    if (!this.wasStranded) this.learnKind(() => this.parts.kind.learnOnPad(timer));
  }

  conclude(settling: Settling, level: number, workedUntilMs: number | null, nowMs: number): void {
    const { kind, rates, full, time } = this.parts;
    const { from, peak, isBlind, hasClimbed, mayBeRecovery } = settling.charge;
    const { level: to, usedMs } = settling.resultAt(level);
    if (this.wasStranded) return;
    // A battery that is far emptier than before has been swapped.
    if (to <= from - JUMP && !isBlind) return;
    const { isReal } = this;
    const fall = {
      to: to + (isReal ? usedMs / this.workPointMs! : 0),
      isReal,
      hasLevelled: settling.hasLevelled(workedUntilMs),
    };
    this.learnKind(() => kind.learnAfterCharge(settling, fall));
    time.estimate.learnRamp(settling, { to, isReal });
    const cycle = kind.followsVoltage || isBlind ? settling.cycleTo(to, nowMs) : null;
    if (!cycle) return;
    const mayBeDead = isBlind || mayBeRecovery || (!hasClimbed && peak < FULL_READING.worn);
    const hasFailed = mayBeDead && cycle.expected > from + SUDDEN && !full.mayBeFullAt(to);
    const hasWorked = to > from + 1 || (hasFailed ? false : null);
    this.result = { pad: rates.pad, tookMs: cycle.ms, hasWorked };
    this.unlearned = { ...cycle, usedMs };
    if (usedMs === 0 || settling.workedMs === 0) this.learn(nowMs);
  }

  private learnKind(learn: () => void): void {
    const { kind, full } = this.parts;
    const { followsVoltage } = kind;
    learn();
    if (kind.followsVoltage !== followsVoltage) full.forget();
  }

  private learn(nowMs: number): void {
    const { time, curve, rates } = this.parts;
    if (!this.unlearned) return;
    const { to: level, usedMs } = this.unlearned;
    const guess = Math.min(
      100,
      level + SUDDEN,
      level + usedMs / (this.workPointMs ?? Number.POSITIVE_INFINITY),
    );
    const to = curve.meanMs ? curve.levelBefore(level, usedMs) : guess;
    time.learn(rates.pad, { ...this.unlearned, to }, nowMs);
    this.unlearned = null;
  }
}
