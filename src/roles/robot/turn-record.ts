/**
 * What a robot remembers of its current turn and of the last ones: whether its program has called it
 * back, and how the visits ended.
 */
import type { AlarmCode, PadUse } from '../../protocol/index.ts';
import type { ChargeVerdict } from '../battery/charge-verdict.ts';
import type { Estimator, Mark } from '../battery/estimator.ts';
import { SAME_LEVEL } from '../battery/gauge.ts';
import type { BodyReport } from '../body.ts';
import { WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { addIdleSample, decayIdleness, idleShareOf, NEVER_IDLE } from '../charging/policy.ts';
import type { LastVisit, Situation } from '../decisions/situation.ts';
import type { DemandRecord } from './demand.ts';

export class TurnRecord {
  /** How the current turn began; null between turns. */
  start: (Mark & { readonly isFromWork: boolean }) | null = null;
  /** The robot is charged, and stays on the pad only because it is idle. */
  isOnStandby = false;
  /** The program has stopped being idle, or has become busy, during this turn. */
  isCalled = false;
  verdict: ChargeVerdict = 'stay';
  /** The goal of the visit, or the one at which standby began. */
  goal = 0;
  private ended: (Omit<LastVisit, 'usedPercent' | 'maxUsedPercent'> & Mark) | null = null;
  /** The start of the last visit if it gained nothing, and the alarm that it raised. */
  private fruitless: { readonly sinceMs: number; readonly blamed: AlarmCode | null } | null = null;
  /** The charges in a row that have begun, and then stopped for no known reason. */
  private slips = 0;
  private wasIdle = false;
  private wasAvailable = false;
  /** The last level of this turn, for a gauge that is unreadable while the robot leaves. */
  private lastPercent: number | null = null;
  private metPercent = 0;
  private idleness = NEVER_IDLE;
  private observedAtMs: number | null = null;
  private readonly estimator: Estimator;
  private readonly demand: DemandRecord;

  constructor(estimator: Estimator, demand: DemandRecord) {
    this.estimator = estimator;
    this.demand = demand;
  }

  /** The visit has reached its target, or the battery takes no more. */
  get isComplete(): boolean {
    return this.verdict === 'full' || this.verdict === 'limit' || this.verdict === 'refused';
  }

  /** The gauge or the elapsed time has indicated that the target is reached. */
  get wasMeantFull(): boolean {
    return this.verdict === 'full' || this.verdict === 'timed';
  }

  /** What the robot announces to the others while it is docked. */
  get use(): PadUse {
    if (this.isOnStandby) return 'standby';
    return this.demand.isTopUp ? 'top-up' : 'charge';
  }

  get lastVisit(): LastVisit | null {
    const { ended, estimator, observedAtMs: atMs } = this;
    if (!ended) return null;
    const usedPercent = estimator.usedSince(ended, atMs!);
    const maxUsedPercent = Math.max(usedPercent, estimator.mayHaveUsedSince(ended, atMs!));
    return { ...ended, usedPercent, maxUsedPercent };
  }

  get idleShare(): number {
    return idleShareOf(this.idleness);
  }

  /** The gauge has not moved since the start of a visit that gained nothing. */
  get isGaugeFlat(): boolean {
    return !!this.fruitless && this.estimator.gauge.changedAtMs <= this.fruitless.sinceMs;
  }

  /** A robot that has only met a dead pad keeps its priority: its gauge moves, or is too coarse to. */
  get defect(): Situation['defect'] {
    const blamed = this.fruitless?.blamed;
    if (blamed === 'contacts-failed') return 'contacts';
    if (this.isGaugeFlat && (blamed === 'gauge-stuck' || this.estimator.gauge.step === 1))
      return 'gauge';
    return this.slips > 1 ? 'slipping' : null;
  }

  noteSlip(hasSlipped: boolean): void {
    this.slips = hasSlipped ? this.slips + 1 : 0;
  }

  noteFruitless(fruitless: TurnRecord['fruitless']): void {
    this.fruitless = fruitless;
  }

  begin(report: BodyReport, from: 'work' | 'rest', nowMs: number): void {
    const isFromWork = from === 'work';
    this.start = { percent: report.batteryPercent ?? 0, atMs: nowMs, isFromWork };
    this.isOnStandby = false;
    this.verdict = 'stay';
    this.wasIdle = false;
    this.wasAvailable = this.demand.isTopUp;
    this.metPercent = 0;
    this.lastPercent = null;
    this.demand.update({ withdrawals: 0, pausedUntilMs: 0 });
    this.observe(report, !isFromWork, nowMs);
  }

  observe(report: BodyReport, wasResting: boolean, nowMs: number): void {
    const { place, activity, batteryPercent, needPercent = 0 } = report;
    this.idleness = addIdleSample(this.idleness, nowMs - (this.observedAtMs ?? nowMs), wasResting);
    this.observedAtMs = nowMs;
    this.lastPercent = batteryPercent ?? this.lastPercent;
    this.wasIdle ||= activity === 'idle';
    this.wasAvailable ||= activity !== 'busy';
    this.isCalled = activity === 'busy' ? this.wasAvailable : activity !== 'idle' && this.wasIdle;
    if ((batteryPercent ?? 0) >= needPercent)
      this.metPercent = Math.max(this.metPercent, needPercent);
    // A reading that falls on the pad was too high, or the battery has lost that charge again.
    if (place === 'docked' && (batteryPercent ?? 100) < this.metPercent - SAME_LEVEL)
      this.metPercent = 0;
  }

  /** `mayStandBy`: neither the robot nor the pad is needed. */
  noteVerdict(verdict: ChargeVerdict, goal: number, mayStandBy: boolean): void {
    this.verdict = verdict;
    this.goal = goal;
    this.isOnStandby = mayStandBy && this.isComplete;
    if (this.isOnStandby) this.demand.update({ reason: 'top-up', command: null });
  }

  /** The robot has left the pad, or has lost its turn. */
  end({ batteryPercent, needPercent = 0 }: BodyReport, atMs: number): void {
    const { start, verdict, goal, isComplete } = this;
    if (!start) return;
    const percent = batteryPercent ?? this.lastPercent;
    const met = Math.max(this.metPercent, verdict === 'full' ? needPercent : 0);
    const metPercent = verdict === 'limit' ? 100 : met;
    this.ended = percent === null ? null : { percent, atMs, goal, isComplete, metPercent };
    this.start = null;
    this.isOnStandby = false;
    this.idleness = decayIdleness(this.idleness);
    this.demand.noteVisit(isComplete || (percent ?? 0) - start.percent >= WORTHWHILE_PERCENT);
  }

  /** The gauge shows the result of the last visit only now. */
  correctLastVisit(mark: Mark, metPercent: number): void {
    this.ended &&= { ...this.ended, ...mark, metPercent };
  }

  /** The schedule has raised the targets. */
  outdateLastVisit(): void {
    this.ended &&= { ...this.ended, isOutdated: true };
  }
}
