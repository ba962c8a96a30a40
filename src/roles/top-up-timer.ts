/**
 * Decides which robot gets a pad that no robot needs, without any frame. Every robot that could top
 * up waits a moment per percent of its battery. The emptiest robot therefore asks first, and the
 * others overhear that the pad is taken. Top-ups thus stay out of the queue, where they would delay
 * needed charges and displace each other.
 */
import { type Member, memberId, type PadIndex } from '../protocol/index.ts';
import { weightOf } from './charging/pad-selection.ts';
import type { PadChoice } from './pad-choice.ts';
import type { RobotBattery } from './robot-battery.ts';

/** Each top-up that was cut short multiplies the time for which the next one must be wanted. */
const SHORT_TOP_UP_FACTOR = 4;
/** The shortest delay per percent, as a fraction of `settleMs`: a LAN's slot is too tight. */
const MIN_STEP_SHARE = 1 / 30;
/** Requests for a free pad that stay open for this many leases were served unheard. */
const STALE_LEASES = 2;

export class TopUpTimer {
  /** When `pad` may next return a pad; null if that takes news. */
  dueMs: number | null = null;
  /** Since when the robot could have topped up; null while it cannot. */
  private wantedSinceMs: number | null = null;
  /** By pad: since when it has been free or on standby. */
  private readonly spareSinceMs = new Map<PadIndex, number>();
  private readonly member: Member;
  private readonly battery: RobotBattery;
  private readonly choice: PadChoice;

  constructor(member: Member, battery: RobotBattery, choice: PadChoice) {
    this.member = member;
    this.battery = battery;
    this.choice = choice;
  }

  get isRunning(): boolean {
    return this.wantedSinceMs !== null;
  }

  /** The pad to request for a top-up now, if any. */
  pad(needsEmptyPad: boolean, nowMs: number): PadIndex | null {
    const { member, battery, choice, spareSinceMs } = this;
    const { settleMs } = battery;
    this.wantedSinceMs ??= nowMs;
    for (const { index: pad } of member.pads)
      if (!choice.isSpare(pad, nowMs) || (needsEmptyPad && !choice.isEmpty(pad)))
        spareSinceMs.delete(pad);
      else if (!spareSinceMs.has(pad)) spareSinceMs.set(pad, nowMs);
    const readyMs = this.wantedSinceMs + settleMs * SHORT_TOP_UP_FACTOR ** battery.turn.shortTopUps;
    const dueMsOf = (pad: PadIndex): number => {
      const isAskedFor = choice.waiting(pad) > 0;
      const staleMs = isAskedFor ? STALE_LEASES * member.facts.timing.leaseMs : 0;
      const sinceMs = spareSinceMs.get(pad) ?? Number.POSITIVE_INFINITY;
      return Math.max(sinceMs + staleMs, readyMs) + this.delayMs;
    };
    this.dueMs =
      spareSinceMs.size === 0 ? null : Math.min(...[...spareSinceMs.keys()].map(dueMsOf));
    if (this.dueMs === null || nowMs < this.dueMs) return null;
    return choice.best((pad) => nowMs < dueMsOf(pad));
  }

  /** The robot has no reason to top up, or has made its request. */
  reset(): void {
    if (!this.isRunning) return;
    this.wantedSinceMs = null;
    this.dueMs = null;
    this.spareSinceMs.clear();
  }

  private get delayMs(): number {
    const { roster, self, timing } = this.member.facts;
    const { percent, levels, settleMs } = this.battery;
    // Separates robots whose gauges agree.
    const fraction = weightOf(memberId(roster, self), `${percent}`) / 2 ** 32;
    const stepMs = Math.max(timing.slotMs, MIN_STEP_SHARE * settleMs);
    return (Math.max(0, (percent ?? 0) - levels.requestBelow) + fraction) * stepMs;
  }
}
