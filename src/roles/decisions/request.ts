/** Decides whether a robot requests a pad, whether it keeps its request, and how urgent that is. */
import type { Urgency } from '../../protocol/index.ts';
import {
  midpointOf,
  TOP_UP_PERCENT,
  topsUp,
  urgencyOf,
  WORTHWHILE_PERCENT,
} from '../charging/levels.ts';
import { MAX_URGENCY, policyOf } from '../charging/policy.ts';
import { type PadOutlook, urgentWaits, works } from '../queue/outlook.ts';
import { bestPad } from './pad.ts';
import { isTooLong, savesForOutage } from './rest.ts';
import { hasRoom, lacksCharge, type RequestReason, type Situation } from './situation.ts';

/** Why the robot makes no request, or withdraws it. */
type Abstention =
  | 'not-needed'
  | 'holds-up-others' // a queued top-up would delay a robot that has asked later
  | 'paced' // the program keeps changing its mind, or the others may ask first
  | 'would-block'; // with failed contacts, the battery would run empty on the pad

export type Wish =
  | { readonly wantsPad: true; readonly reason: RequestReason }
  | { readonly wantsPad: false; readonly reason: Abstention; readonly untilMs?: number };

/** Safety factor on the wait: other robots may become urgent, and docking may fail. */
const MARGIN = 1.25;
/** A busy robot gives up its job this far above `criticalBelow`, and then recovers slightly. */
const BUSY_RESERVE = { working: 3, queued: 5 } as const;
/** A robot that finds no spare pad queues so as to dock this many points above `requestBelow`. */
const SPARE_POINTS = 8;
/** A battery must outlast a turn without charge, which takes up to 20 minutes by default. */
const FAILED_TURN_SETTLES = 400;
/** After this many withdrawals, a dip ends no request, and a program's next one waits. */
export const WITHDRAWALS = { free: 3, pauseSettles: 10 } as const;

/** `queuedAt` is the pad that the robot has already requested, if any. */
export function decideRequest(situation: Situation, queuedAt: PadOutlook | null): Wish {
  const { demand, report, nowMs } = situation;
  if (demand.command !== null) return wishFor(queuedAt ? demand.reason : 'command');
  if (wouldBlock(situation)) return { wantsPad: false, reason: 'would-block' };
  if (queuedAt) return reviewRequest(situation, queuedAt);
  if (nowMs < demand.pausedUntilMs && !situation.isCritical)
    return { wantsPad: false, reason: 'paced', untilMs: demand.pausedUntilMs };
  if (demand.isUnfinished && report.activity !== 'busy') return wishFor('low');
  return wishFor(needOf(situation, null) ?? (couldTopUp(situation) ? 'top-up' : null));
}

function wouldBlock({ defect, pads, battery, levels, settleMs }: Situation): boolean {
  if (defect !== 'contacts' || pads.some(works)) return false;
  const restMs = battery.restMs((battery.percent ?? 0) - battery.gauge.noise, levels.emptyAt ?? 0);
  return restMs !== null && restMs < FAILED_TURN_SETTLES * settleMs;
}

function wishFor(reason: RequestReason | null): Wish {
  return reason ? { wantsPad: true, reason } : { wantsPad: false, reason: 'not-needed' };
}

/** An early request stays if the outlook improves. */
function reviewRequest(situation: Situation, pad: PadOutlook): Wish {
  const { demand, battery, report } = situation;
  const { reason } = demand;
  // An unreadable gauge cancels no request, unless the charge is optional.
  if (battery.percent === null) return wishFor(reason === 'top-up' ? null : reason);
  const need = needOf(situation, pad);
  if (need && !(need === 'early' && reason === 'job')) return wishFor(need);
  if (reason === 'top-up') {
    // An occupant that cannot leave would report that this robot needs the pad.
    const isBlocked = pad.health === 'out-of-order' && pad.occupant !== null;
    if (isBlocked || !couldTopUp(situation)) return wishFor(null);
    const isSlow = (pad.occupant?.use ?? 'standby') !== 'standby' || pad.health === 'out-of-order';
    const holdsUp = isSlow && pad.before < pad.queue.length;
    return holdsUp ? { wantsPad: false, reason: 'holds-up-others' } : wishFor(reason);
  }
  if (reason === 'job' || reason === 'deadline') return wishFor(null);
  // A top-up ends immediately for an urgent request, and would begin again after a withdrawal.
  if (report.activity === 'busy')
    return wishFor(reason === 'early' && urgencyIn(situation) === MAX_URGENCY ? reason : null);
  const wasDip = battery.percent >= demand.askedAtPercent + WORTHWHILE_PERCENT;
  // A gauge that sags under every load would otherwise keep the robot from ever charging.
  const mayWithdraw = !demand.isUnfinished && demand.withdrawals < WITHDRAWALS.free;
  return wishFor(wasDip && mayWithdraw ? null : reason);
}

/** Why the battery or the next job needs a pad; null if neither does. */
export function needOf(situation: Situation, queuedAt: PadOutlook | null): RequestReason | null {
  const { battery, levels, report } = situation;
  const { percent, gauge } = battery;
  if (percent === null) return null;
  const isBusy = report.activity === 'busy';
  const reserve = levels.criticalBelow + BUSY_RESERVE[queuedAt ? 'queued' : 'working'];
  const lowAt = isBusy ? Math.min(reserve, levels.requestBelow) : levels.requestBelow;
  // The next reading of a coarse gauge would already be critical.
  const isLastStep = gauge.step > 1 && percent - gauge.step <= levels.criticalBelow;
  if (percent <= lowAt || isLastStep || situation.isCritical) return 'low';
  if (situation.demand.deadline === 'due' && !situation.pads.some(urgentWaits)) return 'deadline';
  // Only the settled reading shows what the last charge has achieved.
  if (!isBusy && !battery.isSettling && lacksCharge(situation)) return 'job';
  const isLate = isLateAt(situation, queuedAt, percent, lowAt);
  return isLate || mustSave(situation, queuedAt !== null) ? 'early' : null;
}

/** Whether a robot that works down to `lowAt` would dock too late if it asked later. */
function isLateAt(
  situation: Situation,
  queuedAt: PadOutlook | null,
  percent: number,
  lowAt: number,
): boolean {
  const { battery, levels, report, trips, isParked } = situation;
  if (percent > midpointOf(levels)) return false;
  const pad = queuedAt ?? bestPad(situation);
  if (!pad) return false;
  const isBusy = report.activity === 'busy';
  const waitMs = isBusy ? waitWhileBusyMs(situation, pad, queuedAt !== null) : pad.waitMs;
  // A top-up starts only at a free pad, which then idles for the drive. A queue keeps it busy.
  const spareMs = battery.workMs(percent, lowAt + SPARE_POINTS);
  const missesTopUp = topsUp(levels) && spareMs !== null && Math.max(0, spareMs) < (waitMs ?? 0);
  if (missesTopUp && !isBusy && !isParked && hasRoom(situation) && !awaitsSlot(situation))
    return true;
  const travelMs = Math.max(report.reachMs?.[pad.pad] ?? 0, trips.longestMs ?? 0);
  const workMs = battery.workMs(percent, lowAt);
  // A wait or a drive of unknown cost may be too long, so a busy robot spends only half its margin.
  if (waitMs === null || workMs === null)
    return (waitMs !== 0 || travelMs > 0) && percent <= (lowAt + levels.requestBelow) / 2;
  const restMs = isBusy ? 0 : battery.restMs(lowAt, levels.criticalBelow)!;
  if (workMs + restMs >= MARGIN * (waitMs + travelMs)) return false;
  // Otherwise, the robot would return at once.
  return percent <= levels.requestBelow || usedSinceVisit(situation) >= WORTHWHILE_PERCENT;
}

/**
 * A top-up gives way after its shortest visit. A robot that has queued still counts that time, or it
 * would withdraw as soon as the pad is free, and queue again for the next top-up.
 */
function waitWhileBusyMs(
  { battery, levels }: Situation,
  { pad, occupant, before, waitMs }: PadOutlook,
  isQueued: boolean,
): number | null {
  const { requestBelow } = levels;
  const shortestMs = battery.chargeMs(pad, requestBelow, requestBelow + WORTHWHILE_PERCENT);
  if (shortestMs === null || before > 0) return waitMs;
  const expectedMs = occupant?.use === 'top-up' ? shortestMs : waitMs;
  return isQueued && expectedMs !== null ? Math.max(expectedMs, shortestMs) : expectedMs;
}

/** The longest queue counts, because a pad that the other robots avoid may have failed. */
function mustSave(situation: Situation, isQueued: boolean): boolean {
  if (!hasRoom(situation, isQueued)) return false;
  const isLong = ({ queue, waitMs }: PadOutlook): boolean =>
    queue.length > 0 && isTooLong(situation, waitMs, isQueued);
  return savesForOutage(situation, isQueued) || situation.pads.some(isLong);
}

/** The pads are planned for a deadline. */
function awaitsSlot({ demand, nowMs }: Situation): boolean {
  return demand.deadline !== undefined || nowMs > (demand.topsUpUntilMs ?? nowMs);
}

function couldTopUp(situation: Situation): boolean {
  const { percent, followsVoltage, isSettling } = situation.battery;
  const { activity } = situation.report;
  if (percent === null || activity === 'busy' || (followsVoltage && isSettling)) return false;
  if (awaitsSlot(situation)) return false;
  // A parked robot goes to a pad at any level.
  if (situation.isParked) return true;
  const { topUpBelow, chargeTo, idleTopsUp } = situation.targets;
  const isIdle = activity === 'idle';
  const level = isIdle && idleTopsUp ? Math.max(topUpBelow, chargeTo - TOP_UP_PERCENT) : topUpBelow;
  if (percent > level || level === 0) return false;
  const { lastVisit } = situation;
  // An idle robot uses too little to wait for that before it finishes an interrupted top-up.
  if (lastVisit?.isOutdated || (isIdle && !lastVisit?.isComplete)) return true;
  return usedSinceVisit(situation) >= Math.min(TOP_UP_PERCENT, chargeTo - level);
}

function usedSinceVisit({ lastVisit }: Situation): number {
  return lastVisit?.usedPercent ?? Number.POSITIVE_INFINITY;
}

/** The urgency to request with. Where a rise above `announced` is not worth a frame, that one stays. */
export function urgencyIn(situation: Situation, announced: Urgency | null = null): Urgency {
  const { battery, levels, demand, defect, visitMs, idleShare } = situation;
  if (demand.reason === 'top-up' || defect) return announced ?? 0;
  const policy = policyOf(levels);
  // A deadline ranks like a robot that is about to stop working.
  const byLevel = urgencyOf(battery.percent, levels) || (demand.deadline === 'due' ? 1 : 0);
  const urgency = policy.urgencyOf({ byLevel, emptyMs: emptyMs(situation), visitMs, idleShare });
  const isNews = urgency === MAX_URGENCY || policy.looksAhead || topsUp(levels);
  return announced === null || (isNews && urgency > announced) ? urgency : announced;
}

/** Until the battery is empty, if the robot rests from `requestBelow` on; null if unknown. */
function emptyMs({ battery, levels }: Situation): number | null {
  if (battery.percent === null) return null;
  const restsAt = Math.min(battery.percent, levels.requestBelow);
  const workMs = battery.workMs(battery.percent, restsAt);
  return workMs === null ? null : workMs + battery.restMs(restsAt, levels.emptyAt ?? 0)!;
}
