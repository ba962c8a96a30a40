/**
 * Decides when a robot leaves its pad: at its goal, for its program, or for the waiting robots, which
 * limit every visit. Why a charge has stopped is diagnosed in battery/charge-verdict.ts.
 */
import type { PadIndex } from '../../protocol/index.ts';
import {
  type ChargeProgress,
  type ChargeVerdict,
  type Ending,
  endOfCharge,
  stallTimes,
} from '../battery/charge-verdict.ts';
import { midpointOf, targetPercent, WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { MAX_URGENCY, policyOf } from '../charging/policy.ts';
import { isUsable, type PadOutlook, type Prospect, urgentWaits } from '../queue/outlook.ts';
import { timeToGiveWayMs } from './scarcity.ts';
import { lastsMs, needGoal, type Situation } from './situation.ts';

/** The robot leaves at `atMs`, unless something changes. */
export interface Departure {
  readonly reason: ChargeVerdict;
  readonly atMs: number;
  /** The level at which the charge is complete. */
  readonly goal: number;
  /** When it expects to leave; null unless the charge has made progress at a known rate. */
  readonly expectedAtMs: number | null;
}

/**
 * A charge clearly tapers where it is `factor` times as slow as the visit so far, including the
 * drive. Rates are known only for each ten points, so the taper begins `leadPoints` before that.
 */
const TAPER = { factor: 1.25, leadPoints: 3 } as const;
/** Waiting robots allow a visit this long without progress. */
const MAX_STALL_MS = 30 * 60_000;
/** A visit lasts at least as long as this many drives, during which the pad is idle. */
const MIN_TRIPS = 3;
const NEVER = Number.POSITIVE_INFINITY;

/** `isCalled`: the program has stopped being idle, or has become busy, during this turn. */
export function decideLeave(
  situation: Situation,
  pad: PadOutlook,
  progress: ChargeProgress,
  isCalled: boolean,
): Departure {
  const { battery, levels, report, demand, pads, isParked, nowMs } = situation;
  const { visit } = progress;
  const goal = goalAt(situation, pad, visit.firstPercent ?? 0);
  const [early, level] = earlyLevel(situation, pad, progress, isCalled);
  const { limit, sharedAtMs } = limitOf(situation, pad, progress);
  const own = endOfCharge(progress, {
    levels,
    goal,
    isWanted: pad.queue.length > 0,
    isTopUp: demand.reason === 'top-up',
    isIdle: report.activity === 'idle',
    isParked,
    needPercent: needGoal(situation),
    hasOtherPad: pads.some((other) => other.pad !== pad.pad && isUsable(other)),
  });
  const percent = battery.percent ?? (visit.isTimed && urgentWaits(pad) ? visit.percent! : -1);
  const earliest = limit[1] < own[1] ? limit : own;
  const [reason, atMs] =
    percent >= level && percent < goal
      ? [battery.percent === null ? 'timed' : early, nowMs]
      : earliest;
  const chargeMs = battery.chargeMs(pad.pad, visit.maxPercent ?? 0, Math.min(level, goal));
  // A charge that is overdue is expected to take as long again.
  const fullAtMs =
    chargeMs === null ? NEVER : pad.atMs + Math.abs(visit.peakAtMs + chargeMs - pad.atMs);
  const hasProgressed = visit.hasGained || (visit.isTimed && percent > visit.firstPercent!);
  const expectedAtMs = hasProgressed && fullAtMs < NEVER ? Math.min(fullAtMs, sharedAtMs) : null;
  return { reason, atMs, goal, expectedAtMs };
}

/**
 * The level at which a charge is complete. A schedule cannot raise it while another robot waits.
 * A visit that began in the taper, at `from`, must still be worth its docking.
 */
export function goalAt(situation: Situation, { pad, queue }: PadOutlook, from = 0): number {
  const { levels, targets, demand } = situation;
  // A visit for a deadline that has passed ends as soon as the robot can work.
  const isOver = demand.reason === 'deadline' && demand.command === null;
  const asked = demand.goal ?? (isOver ? midpointOf(levels) : null);
  if (asked !== null) return Math.max(asked, needGoal(situation));
  const limit = targetPercent(levels, policyOf(levels).looksAhead ? queue.length : 0);
  const goal = queue.length > 0 ? Math.min(targets.chargeTo, limit) : targets.chargeTo;
  const shortened = skipsTaper(situation, queue.length) ? withoutTaper(situation, pad, goal) : goal;
  return Math.max(shortened, Math.min(goal, from + WORTHWHILE_PERCENT), needGoal(situation));
}

function skipsTaper({ levels, battery, demand, lastVisit }: Situation, waiting: number): boolean {
  // A top-up may begin in the taper, and gives way anyway. A robot without a gauge does not return.
  if (demand.reason === 'top-up' || battery.percent === null) return false;
  // Short charges distort the time that a robot with a voltage gauge must estimate. On the first
  // visit, any gauge may be one, whose fast rise on the charger makes the rest look like a taper.
  const isEstimating = (battery.followsVoltage || !lastVisit) && !levels.battery?.chargeMs;
  // An operator who asks for a charge expects a full one.
  return waiting > (isEstimating || demand.command !== null ? 1 : 0);
}

/** Lowers `goal` to where the charge slows down, because a waiting robot would get the full current. */
function withoutTaper({ levels, battery, trips }: Situation, pad: PadIndex, goal: number): number {
  const pointMs = (from: number, to: number, extraMs = 0): number =>
    ((battery.chargeMs(pad, from, to) ?? 0) + extraMs) / (to - from);
  const midpoint = midpointOf(levels);
  const slowMs = TAPER.factor * pointMs(levels.requestBelow, midpoint, trips.usualMs ?? 0);
  const top = Math.min(goal, battery.limit ?? goal);
  let at = top;
  while (at - 1 > midpoint && pointMs(at - 1, at) > slowMs) at -= 1;
  return at === top ? goal : Math.max(at - TAPER.leadPoints, Math.floor(midpoint) + 1);
}

/** The level from which the robot has enough to leave before its goal, and for whom. */
function earlyLevel(
  situation: Situation,
  pad: PadOutlook,
  { visit }: ChargeProgress,
  isCalled: boolean,
): readonly [ChargeVerdict, number] {
  const { levels, demand } = situation;
  const need = needGoal(situation);
  const enough = Math.floor(midpointOf(levels)) + 1;
  const worthwhile = (visit.firstPercent ?? 0) + WORTHWHILE_PERCENT;
  const isTopUp = demand.reason === 'top-up';
  const isOptional = isTopUp || demand.reason === 'deadline';
  const optional = Math.max(isOptional ? levels.requestBelow + 1 : enough, need);
  if (urgentWaits(pad)) {
    // A robot that lacks charge for its job asks again at once, so each of its visits must gain some.
    const level = Math.min(optional, Math.max(enough, worthwhile));
    return [visit.isPaused ? 'paused' : 'give-way', level];
  }
  if (demand.deadline || demand.command !== null) return ['give-way', NEVER];
  if (isCalled) return ['called', optional];
  const givesWay = isTopUp ? pad.queue.length > 0 : pad.queue.some(({ isDue }) => isDue);
  // A top-up that ended below the midpoint would soon be followed by a needed charge.
  return ['give-way', givesWay ? Math.max(enough, worthwhile, need) : NEVER];
}

/** A visit to a pad for which other robots wait. */
interface Contest {
  readonly situation: Situation;
  readonly pad: PadOutlook;
  readonly progress: ChargeProgress;
  readonly times: ReturnType<typeof stallTimes>;
  readonly percent: number | null;
  /** The visit has shown a gain, or is timed and cannot show one. */
  readonly mayGain: boolean;
}

/** When the waiting robots end the visit, whatever the gauge says, and when if it keeps charging. */
function limitOf(
  situation: Situation,
  pad: PadOutlook,
  progress: ChargeProgress,
): { limit: Ending; sharedAtMs: number } {
  if (pad.queue.length === 0) return { limit: ['share', NEVER], sharedAtMs: NEVER };
  const { battery, defect } = situation;
  const { visit, seenUncertainty } = progress;
  const uncertainty = defect ? battery.gauge.step : seenUncertainty;
  const contest: Contest = {
    situation,
    pad,
    progress,
    times: stallTimes({ ...progress, uncertainty }),
    percent: visit.isTimed ? visit.percent : battery.percent,
    mayGain: visit.hasGained || visit.isTimed,
  };
  const sharedAtMs = Math.max(
    visit.sinceMs + shortestVisitMs(contest),
    giveWayAtMs(contest, ownClaimMs(contest)),
  );
  const stalledAtMs = endOfPatience(contest);
  const reason = reasonToLeave(contest, { isStalled: stalledAtMs <= sharedAtMs });
  return { limit: [reason, Math.min(sharedAtMs, stalledAtMs)], sharedAtMs };
}

function isWorthwhile({ percent, progress }: Contest): boolean {
  return (percent ?? 0) >= (progress.visit.firstPercent ?? 0) + WORTHWHILE_PERCENT;
}

/** Even the shortest visit must be worth its docking, and a jump of the gauge does not show that. */
function shortestVisitMs(contest: Contest): number {
  const { situation, pad, progress, times, mayGain } = contest;
  const { battery, trips } = situation;
  const { firstPercent, sinceMs } = progress.visit;
  const from = firstPercent ?? 0;
  const knownMs = mayGain ? battery.chargeMs(pad.pad, from, from + WORTHWHILE_PERCENT) : null;
  const guessMs = mayGain && isWorthwhile(contest) ? 0 : times.fallenAtMs - sinceMs;
  return Math.min(MAX_STALL_MS, Math.max(knownMs ?? guessMs, MIN_TRIPS * (trips.usualMs ?? 0)));
}

/** How long this robot would last if it left. That counts only while its visit makes progress. */
function ownClaimMs(contest: Contest): number | null {
  const { situation, pad, progress, percent, mayGain } = contest;
  const { firstPercent, sinceMs } = progress.visit;
  // Example: a weak charger has added two points in 40 minutes.
  const isCreeping = !isWorthwhile(contest) && pad.atMs - sinceMs > MAX_STALL_MS;
  if (!mayGain || isCreeping || situation.defect) return null;
  // The pad is shared so that no robot becomes critical or, if it is too late for that, runs empty.
  const wasCritical = (firstPercent ?? 100) <= situation.levels.criticalBelow;
  return lastsMs(situation, percent, wasCritical || urgentWaits(pad) ? 'empty' : 'critical');
}

/** When the waiting robots need the pad more than this one, which would last for `ownMs`. */
function giveWayAtMs({ situation, pad, progress }: Contest, ownMs: number | null): number {
  const { levels, trips } = situation;
  const spentMs = pad.atMs - progress.turnSinceMs;
  // A critical robot without a forecast is assumed to have a battery like this robot's.
  const criticalMs = (lastsMs(situation, levels.criticalBelow, 'empty') ?? NEVER) - spentMs;
  const queue = pad.queue.map((waiter) =>
    waiter.lastsMs === null && waiter.urgency === MAX_URGENCY
      ? { ...waiter, lastsMs: criticalMs }
      : waiter,
  );
  return pad.atMs + timeToGiveWayMs({ spentMs, lastsMs: ownMs, swapMs: trips.usualMs ?? 0 }, queue);
}

/** When a visit without further progress ends. Example: a charger pauses, and a robot at 30 % waits. */
function endOfPatience(contest: Contest): number {
  const { situation, pad, progress, times } = contest;
  const { isTimed, gainedAtMs } = progress.visit;
  if (isTimed) return NEVER;
  if (urgentWaits(pad) || situation.defect) return times.doubtAtMs;
  return Math.max(times.doubtAtMs, Math.min(gainedAtMs + MAX_STALL_MS, giveWayAtMs(contest, null)));
}

/** `isStalled`: the patience ends no later than the robot's share of the pad. */
function reasonToLeave(contest: Contest, { isStalled }: { isStalled: boolean }): ChargeVerdict {
  const { situation, progress, mayGain } = contest;
  const { isPaused, firstPercent } = progress.visit;
  const percent = contest.percent ?? 0;
  if (isPaused) return 'paused';
  if (isStalled && percent > midpointOf(situation.levels)) return 'give-way';
  if (mayGain) return 'share';
  // Example: a gauge with steps of 20 points shows no gain after a short visit, so no pad is blamed.
  const mayHideGain = progress.isCoarse || percent > (firstPercent ?? 0);
  return mayHideGain && !isStalled ? 'share' : 'stalled';
}

/** What a waiting robot tells the others; null if it knows nothing that would help them. */
export function prospectInQueue(situation: Situation, pad: PadOutlook): Prospect | null {
  const { battery, levels, trips, defect } = situation;
  const { percent } = battery;
  const ownMs = lastsMs(situation, percent, situation.isCritical ? 'empty' : 'critical');
  if (percent === null || ownMs === null || defect) return null;
  const used = (pad.turnInMs ?? 0) / (battery.workMs(percent, percent - 1) ?? NEVER);
  const from = Math.max(percent - used, levels.criticalBelow);
  const chargeMs = battery.chargeMs(pad.pad, from, goalAt(situation, pad, from));
  return { lastsMs: ownMs, needsMs: chargeMs && chargeMs + (trips.usualMs ?? 0) };
}

/** Whether a robot that its program has called gives up the top-up to which it is driving. */
export function isCalledOff(situation: Situation): boolean {
  const { demand, battery, levels } = situation;
  const percent = battery.percent ?? 0;
  return (
    demand.reason === 'top-up' && percent > levels.requestBelow && percent >= needGoal(situation)
  );
}
