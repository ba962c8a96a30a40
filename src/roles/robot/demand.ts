/** The one owner of why a robot wants a pad. */
import { WITHDRAWALS, type Wish } from '../decisions/request.ts';
import type { Demand, Situation } from '../decisions/situation.ts';

/** Limits the delay of the next top-up to about 50 minutes by default. */
const MAX_SHORT_TOP_UPS = 5;

export class DemandRecord {
  current: Demand = {
    reason: 'low',
    command: null,
    isUnfinished: false,
    askedAtPercent: 0,
    withdrawals: 0,
    pausedUntilMs: 0,
    shortTopUps: 0,
    topUpSinceMs: null,
  };

  get isTopUp(): boolean {
    return this.current.reason === 'top-up';
  }

  update(change: Partial<Demand>): void {
    this.current = { ...this.current, ...change };
  }

  /** `wish` is null while the robot must keep off the pads. */
  noteWish(
    wish: Wish | null,
    isQueued: boolean,
    { nowMs, settleMs }: Pick<Situation, 'nowMs' | 'settleMs'>,
  ): void {
    const { reason, withdrawals, topUpSinceMs } = this.current;
    const sinceMs = wish?.reason === 'top-up' && !isQueued ? (topUpSinceMs ?? nowMs) : null;
    if (sinceMs !== topUpSinceMs) this.update({ topUpSinceMs: sinceMs });
    if (!isQueued) return;
    if (wish?.wantsPad && wish.reason !== reason) this.update({ reason: wish.reason });
    if (wish?.reason !== 'not-needed') return;
    if (this.isTopUp) this.noteVisit(false);
    else {
      const pauseMs = withdrawals < WITHDRAWALS.free ? 0 : WITHDRAWALS.pauseSettles * settleMs;
      this.update({ withdrawals: withdrawals + 1, pausedUntilMs: nowMs + pauseMs });
    }
  }

  noteVisit(wasWorthwhile: boolean): void {
    const count = this.current.shortTopUps + (wasWorthwhile ? -1 : this.isTopUp ? 1 : 0);
    this.update({ shortTopUps: Math.min(Math.max(count, 0), MAX_SHORT_TOP_UPS) });
  }
}
