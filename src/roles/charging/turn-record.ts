/**
 * What a robot remembers of its current turn and of the last one: whether its program has called it
 * back, and how the visit ended.
 */
import type { PadUse } from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import { type ChargeVerdict, FULL_WITHIN_PERCENT, WORTHWHILE_PERCENT } from './charge-verdict.ts';
import type { LastVisit } from './request-timing.ts';

/** Limits the delay of the next top-up to about 50 minutes by default (top-up-timer.ts). */
const MAX_SHORT_TOP_UPS = 5;

export class TurnRecord {
  /** The robot is charged, and stays on the pad only because it is idle. */
  isOnStandby = false;
  /** The program has stopped being idle, or has become busy, during this turn. */
  isCalled = false;
  lastVisit: LastVisit | null = null;
  /** Recent top-ups that gained too little to be worth a docking, less the visits that were. */
  shortTopUps = 0;
  /** The highest level that a pad has charged to, since the battery last stopped at a lower one. */
  reachedPercent = 0;
  private verdict: ChargeVerdict = 'stay';
  private wasIdle = false;
  private wasAvailable = false;
  private firstPercent = 0;
  private metPercent = 0;
  private isOpen = false;

  /** What the robot announces to the others while it is docked. */
  useOf(isTopUp: boolean): PadUse {
    if (this.isOnStandby) return 'standby';
    return isTopUp ? 'top-up' : 'charge';
  }

  /** The visit has reached its target, or the battery takes no more. */
  private get isComplete(): boolean {
    return this.verdict === 'full' || this.verdict === 'flat' || this.verdict === 'refused';
  }

  begin(isTopUp: boolean, report: BodyReport): void {
    this.isOnStandby = false;
    this.verdict = 'stay';
    this.wasIdle = false;
    this.wasAvailable = isTopUp;
    this.firstPercent = report.batteryPercent ?? 0;
    this.metPercent = 0;
    this.isOpen = true;
    this.observe(report);
  }

  observe({ activity, batteryPercent, needPercent = 0 }: BodyReport): void {
    this.wasIdle ||= activity === 'idle';
    this.wasAvailable ||= activity !== 'busy';
    this.isCalled = activity === 'busy' ? this.wasAvailable : activity !== 'idle' && this.wasIdle;
    if ((batteryPercent ?? 0) >= needPercent)
      this.metPercent = Math.max(this.metPercent, needPercent);
  }

  /** `mayStandBy`: neither the robot nor the pad is needed. */
  noteVerdict(verdict: ChargeVerdict, percent: number | null, mayStandBy: boolean): void {
    if ((percent ?? 0) > this.firstPercent)
      this.reachedPercent = Math.max(this.reachedPercent, percent!);
    this.verdict = verdict;
    this.isOnStandby = mayStandBy && this.isComplete;
  }

  /** The robot has left the pad, or has lost its turn. */
  end({ batteryPercent: percent, needPercent = 0 }: BodyReport, isTopUp: boolean): void {
    if (!this.isOpen) return;
    const { verdict, isComplete } = this;
    const met = Math.max(this.metPercent, verdict === 'full' ? needPercent : 0);
    // A charge that stalls far below the usual level may be the pad's fault, so it takes a second one
    // to show that the battery is full.
    const isFull =
      verdict === 'flat' && (percent ?? 0) >= this.reachedPercent - FULL_WITHIN_PERCENT;
    const metPercent = isFull ? 100 : met;
    if (verdict === 'flat') this.reachedPercent = percent ?? 0;
    this.lastVisit = percent === null ? null : { percent, isComplete, metPercent };
    this.isOpen = false;
    this.isOnStandby = false;
    if (isComplete || (percent ?? 0) - this.firstPercent >= WORTHWHILE_PERCENT)
      this.shortTopUps = Math.max(0, this.shortTopUps - 1);
    else if (isTopUp) this.noteShortTopUp();
  }

  /** The schedule has raised the targets. */
  outdateLastVisit(): void {
    this.lastVisit &&= { ...this.lastVisit, isOutdated: true };
  }

  noteShortTopUp(): void {
    this.shortTopUps = Math.min(this.shortTopUps + 1, MAX_SHORT_TOP_UPS);
  }
}
