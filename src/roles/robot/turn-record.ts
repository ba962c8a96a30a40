/**
 * What a robot remembers of its current turn and of the last one: whether its program has called it
 * back, and how the visit ended.
 */
import type { PadUse } from '../../protocol/index.ts';
import { type ChargeVerdict, WORTHWHILE_PERCENT } from '../battery/charge-verdict.ts';
import { type Mark, SAME_LEVEL } from '../battery/estimator.ts';
import type { BodyReport } from '../body.ts';
import type { LastVisit } from '../charging/request-timing.ts';

/** Limits the delay of the next top-up to about 50 minutes by default (top-up-timer.ts). */
const MAX_SHORT_TOP_UPS = 5;

export class TurnRecord {
  /** The robot is charged, and stays on the pad only because it is idle. */
  isOnStandby = false;
  /** The program has stopped being idle, or has become busy, during this turn. */
  isCalled = false;
  lastVisit: (Omit<LastVisit, 'usedPercent' | 'maxUsedPercent' | 'limit'> & Mark) | null = null;
  /** Recent top-ups that gained too little to be worth a docking, less the visits that were. */
  shortTopUps = 0;
  verdict: ChargeVerdict = 'stay';
  private wasIdle = false;
  private wasAvailable = false;
  private firstPercent = 0;
  /** The last level of this turn, for a gauge that is unreadable while the robot leaves. */
  private lastPercent: number | null = null;
  private metPercent = 0;
  isOver = true;

  /** What the robot announces to the others while it is docked. */
  useOf(isTopUp: boolean): PadUse {
    if (this.isOnStandby) return 'standby';
    return isTopUp ? 'top-up' : 'charge';
  }

  /** The visit has reached its target, or the battery takes no more. */
  private get isComplete(): boolean {
    return this.verdict === 'full' || this.verdict === 'limit' || this.verdict === 'refused';
  }

  /** The gauge or the elapsed time has indicated that the target is reached. */
  get wasMeantFull(): boolean {
    return this.verdict === 'full' || this.verdict === 'timed';
  }

  begin(isTopUp: boolean, report: BodyReport): void {
    this.isOnStandby = false;
    this.verdict = 'stay';
    this.wasIdle = false;
    this.wasAvailable = isTopUp;
    this.firstPercent = report.batteryPercent ?? 0;
    this.metPercent = 0;
    this.lastPercent = null;
    this.isOver = false;
    this.observe(report);
  }

  observe({ place, activity, batteryPercent, needPercent = 0 }: BodyReport): void {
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
  noteVerdict(verdict: ChargeVerdict, mayStandBy: boolean): void {
    this.verdict = verdict;
    this.isOnStandby = mayStandBy && this.isComplete;
  }

  /** The robot has left the pad, or has lost its turn. */
  end({ batteryPercent, needPercent = 0 }: BodyReport, isTopUp: boolean, atMs: number): void {
    if (this.isOver) return;
    const { verdict, isComplete } = this;
    const percent = batteryPercent ?? this.lastPercent;
    const met = Math.max(this.metPercent, verdict === 'full' ? needPercent : 0);
    const metPercent = verdict === 'limit' ? 100 : met;
    this.lastVisit = percent === null ? null : { percent, atMs, isComplete, metPercent };
    this.isOver = true;
    this.isOnStandby = false;
    if (isComplete || (percent ?? 0) - this.firstPercent >= WORTHWHILE_PERCENT)
      this.shortTopUps = Math.max(0, this.shortTopUps - 1);
    else if (isTopUp) this.noteShortTopUp();
  }

  /** The gauge shows the result of the last visit only now. */
  correctLastVisit(mark: Mark, metPercent: number): void {
    this.lastVisit &&= { ...this.lastVisit, ...mark, metPercent };
  }

  /** The schedule has raised the targets. */
  outdateLastVisit(): void {
    this.lastVisit &&= { ...this.lastVisit, isOutdated: true };
  }

  noteShortTopUp(): void {
    this.shortTopUps = Math.min(this.shortTopUps + 1, MAX_SHORT_TOP_UPS);
  }
}
