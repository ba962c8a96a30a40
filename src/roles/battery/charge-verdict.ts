/**
 * Diagnoses when a charge is over, and why (docs/inside/charging-rules.md).
 * The robot leaves on a guess only if that helps, and blames a part only on evidence against it.
 */

import { type ChargingSettings, midpointOf } from '../charging/levels.ts';
import { SHORT_PAUSE_MS } from './charge-timer.ts';
import type { Stop } from './full-level.ts';
import { SAME_LEVEL } from './gauge.ts';
import { hasOnlyRecovered, type Visit } from './visit.ts';

export type ChargeVerdict =
  | 'stay'
  /** The target level is reached, or charging has ended just below it. */
  | 'full'
  /** The battery takes no more, as an earlier charge has also shown. */
  | 'limit'
  /** The level is sufficient, and another robot needs the pad more. */
  | 'give-way'
  /** A waiting robot would run empty if this one stayed. */
  | 'share'
  /** The level is sufficient, and the robot's program has a job for it. */
  | 'called'
  /** An optional charge makes no progress, which is normal for a battery that is almost full. */
  | 'refused'
  /** The gauge is unreadable, and the charge should be complete by now. */
  | 'timed'
  /** Charging has paused, and the robot will return. */
  | 'paused'
  /** Charging has stopped, because of either the battery or the pad. */
  | 'stalled'
  /** Charging has stopped, and docking again may restore it. */
  | 'slipped'
  | 'no-charge'
  /** Current has flowed, but the level has stayed the same or has fallen. */
  | 'gauge-not-rising'
  | 'charger-weak';

/** Why this robot is on the pad, and who else needs it. */
interface Purpose {
  readonly levels: ChargingSettings;
  /** At least one robot is waiting. */
  readonly isWanted: boolean;
  /** The level in percent at which this robot leaves. */
  readonly goal: number;
  /** The robot did not need this visit. */
  readonly isTopUp: boolean;
  readonly isIdle: boolean;
  readonly isParked?: boolean;
  /** The robot leaves below this level only for a robot that is about to run empty. */
  readonly needPercent: number;
  /** The robot could try another pad. */
  readonly hasOtherPad: boolean;
}

/** What the estimator knows about this visit. */
export interface ChargeProgress {
  readonly visit: Visit;
  readonly turnSinceMs: number;
  readonly percent: number | null;
  /** The points lost since the visit's highest level. */
  readonly lostPercent: number;
  /** How far the level can move without the gauge showing it, and the part that is noise. */
  readonly uncertainty: number;
  readonly noise: number;
  /** Like `uncertainty`, but without a coarse step that the gauge has never shown. */
  readonly seenUncertainty: number;
  /** The gauge has moved only in large steps. */
  readonly isCoarse?: boolean;
  /** How old the reading may be. */
  readonly staleMs?: number | undefined;
  readonly pointMs: number | null;
  /** A timed charge should have filled the battery, or its current has ended near the top. */
  readonly isTimeUp?: boolean;
  /** No charger has lifted the voltage for longer than a pause. */
  readonly isUnlifted?: boolean;
  readonly gain?: Stop['gain'];
  /** The time in which even a resting robot would lose a point; 0 if unknown. */
  readonly restPointMs: number;
  /** This pad has charged the robot before, or has failed to in the last turn. */
  readonly isPadKnown: boolean;
  readonly highest: number;
  readonly limit: number | null;
  readonly stop: Stop | null;
  /** The visit before this one, if the robot has docked again because its charge stopped. */
  readonly slip?: Slip | null;
  /** The last charge that stopped has resumed in its own time, and docking again did not help. */
  readonly isKnownToPause?: boolean;
}

/** A charge that has stopped. Until `untilMs`, a pause explains that as well as a slip does. */
export interface Slip {
  readonly hasGained: boolean;
  readonly untilMs: number;
}

type ChargeState = Purpose & ChargeProgress;

/** The verdict that applies from `atMs` on, unless something changes. */
export type Ending = readonly [verdict: ChargeVerdict, atMs: number];

/** A level within this many points of a target or a limit is as good as reaching it. */
const NEAR = 5;
/** A battery that is more than this far below a level that it has reached on a pad is not full. */
const FAR = 10;
/** A hot battery has cooled down after this time. */
const MAX_PAUSE_MS = 30 * 60_000;
/** Longer than the usual pause of a charger. */
const CHARGER_PAUSE_MS = 15 * 60_000;
const NOW = Number.NEGATIVE_INFINITY;

export function endOfCharge(progress: ChargeProgress, purpose: Purpose): Ending {
  const state = { ...progress, ...purpose };
  const { percent, visit, goal, isWanted } = state;
  const isOverstated = hasOnlyRecovered(visit, goal);
  if (!isOverstated && percent !== null && percent >= goal) return ['full', NOW];
  const { doubtAtMs } = stallTimes(state);
  // A robot without a gauge stays until an operator or a waiting robot ends the visit.
  if (visit.maxPercent === null)
    return ['no-charge', visit.noCurrentAtMs === null ? Number.POSITIVE_INFINITY : doubtAtMs];
  // On standby, a charger lets the level sink before it starts again.
  const isFull = visit.maxPercent >= goal && state.lostPercent <= FAR && !isOverstated;
  if (isFull || (state.isTimeUp && !visit.isPaused))
    return [percent === null ? 'timed' : 'full', NOW];
  if (visit.isPaused) return ['paused', doubtAtMs + (isWanted ? 0 : MAX_PAUSE_MS)];
  if (visit.isTimed) return ['full', Number.POSITIVE_INFINITY];
  return endOfStall(state, visit.maxPercent);
}

/** A level that has stopped rising, with the facts that several cases need. */
interface Stall {
  readonly state: ChargeState;
  readonly times: ReturnType<typeof stallTimes>;
  /** The visit's highest level, and the present one. */
  readonly top: number;
  readonly percent: number;
  /** The level is above the midpoint, so leaving costs little. */
  readonly hasEnough: boolean;
  /** The next job needs more. */
  readonly lacksCharge: boolean;
  readonly mayBeFull: boolean;
  /** A sensor reports current now. */
  readonly flows: boolean;
}

/** What it means if the level stops at `top`. The first case that applies decides. */
function endOfStall(state: ChargeState, top: number): Ending {
  const { levels, visit, lostPercent } = state;
  const percent = state.percent ?? top;
  const stall: Stall = {
    state,
    times: stallTimes(state),
    top,
    percent,
    hasEnough: percent > midpointOf(levels),
    lacksCharge: percent < state.needPercent,
    mayBeFull: percent > levels.requestBelow + FAR && lostPercent <= FAR,
    flows: visit.flowedMs === Number.POSITIVE_INFINITY,
  };
  return (
    endIfChargerIsWeak(stall) ??
    endIfAtKnownLimit(stall) ??
    endIfNeverCharged(stall) ??
    endIfNearGoal(stall) ??
    endIfGaugeIsFlat(stall) ??
    endIfGainIsLost(stall) ??
    endIfSinking(stall) ??
    endIfParked(stall) ??
    endIfAtLastStop(stall) ??
    endIfWanted(stall) ??
    endIfStoppedEarly(stall) ??
    endUnexplained(stall)
  );
}

/** Example: current flows, but the level has gone from 30 to 26 %. */
function endIfChargerIsWeak({ state, times, flows }: Stall): Ending | null {
  if (!flows || state.visit.hasGained) return null;
  return hasFallen(state) ? ['charger-weak', times.fallenAtMs] : null;
}

/** Example: a worn battery has stopped at 82 % before, and does so again. */
function endIfAtKnownLimit({ state: { limit }, times, top, mayBeFull }: Stall): Ending | null {
  if (!mayBeFull || limit === null) return null;
  return top >= limit - SAME_LEVEL ? ['limit', times.guessAtMs] : null;
}

/** The visit has shown neither a gain nor a lasting current. */
function endIfNeverCharged({ state, times, percent, hasEnough, mayBeFull }: Stall): Ending | null {
  const { visit, slip } = state;
  // A charger may test a battery briefly, and then refuse it. That proves the pad only if it may be full.
  const testMs = mayBeFull && !slip ? 0 : times.noCurrentMs;
  if (visit.hasGained || visit.flowedMs > testMs) return null;
  return hasEnough && mayBeFull ? endNearFull(state, percent) : endOnDeadPad(state);
}

/** Example: the goal is 90 %, and the level stays at 87 %. */
function endIfNearGoal({ state, times, top, lacksCharge, mayBeFull }: Stall): Ending | null {
  if (!mayBeFull || top < state.goal - NEAR) return null;
  // Many gauges stop just below 100, where a pause could not withhold much either.
  const isWorthWaiting = lacksCharge && top < 100 - SAME_LEVEL;
  return ['full', isWorthWaiting ? times.sureAtMs : times.guessAtMs];
}

/** Example: current has flowed for ten minutes, and the gauge still shows 30 %. */
function endIfGaugeIsFlat({ state, times, top, percent, mayBeFull, flows }: Stall): Ending | null {
  const { visit, noise, isWanted } = state;
  if (visit.hasGained || mayBeFull || visit.flowedMs < times.flatMs) return null;
  // A gauge that has moved down is not stuck.
  const verdict = percent < top - 2 * noise ? 'charger-weak' : 'gauge-not-rising';
  return [verdict, flows && !isWanted ? times.sureAtMs : times.guessAtMs];
}

/** Example: the level reached 70 %, and is down to 55 %. */
function endIfGainIsLost({ state, times }: Stall): Ending | null {
  return state.lostPercent > FAR ? ['stalled', times.doubtAtMs] : null;
}

/** Example: a robot has rolled off its contacts at 50 %, and now shows 48 %. */
function endIfSinking(stall: Stall): Ending | null {
  const { state, times, flows } = stall;
  const { lostPercent, seenUncertainty, isWanted } = state;
  if (flows || lostPercent < seenUncertainty) return null;
  // On standby, a charger lets the level sink before it starts again.
  if (isAtLastStop(stall) || restsContentedly(stall)) return null;
  if (isWanted && !mustStay(stall)) return null;
  // A slow fall on a precise gauge shows a slip. A voltage also drops when the charger pauses.
  const isClearSlip = isPrecise(state) && lostPercent < SAME_LEVEL && !waitsOutPause(state);
  return ['slipped', isClearSlip ? times.doubtAtMs : slipAtMs(stall)];
}

/** Other parked robots wait for standby without a request, and a guess costs this one nothing. */
function endIfParked({ state, times, hasEnough }: Stall): Ending | null {
  if (!state.isParked || !hasEnough || state.isWanted) return null;
  return ['refused', Math.max(times.guessAtMs, state.visit.gainedAtMs + CHARGER_PAUSE_MS)];
}

/** Example: the last charge stopped at 76 %, and this one at 77 %, so that is the battery's limit. */
function endIfAtLastStop(stall: Stall): Ending | null {
  return isAtLastStop(stall) ? ['limit', stall.times.sureAtMs] : null;
}

/** Another robot waits, and this one loses nothing by leaving. */
function endIfWanted(stall: Stall): Ending | null {
  if (!stall.state.isWanted || mustStay(stall)) return null;
  return [stall.hasEnough ? 'give-way' : 'paused', stall.times.guessAtMs];
}

/** Example: the level rose from 30 to 45 %, and then the current ended. Docking again may help. */
function endIfStoppedEarly(stall: Stall): Ending | null {
  const { state, hasEnough, flows } = stall;
  const { visit, isUnlifted, lostPercent } = state;
  if (hasEnough || !visit.hasGained) return null;
  const isSinking = isUnlifted && lostPercent > 1;
  const gaugeShowsStop = !flows && (isPrecise(state) || isSinking);
  return visit.noCurrentAtMs !== null || gaugeShowsStop ? ['slipped', slipAtMs(stall)] : null;
}

function endUnexplained(stall: Stall): Ending {
  return [restsContentedly(stall) ? 'refused' : 'stalled', stall.times.sureAtMs];
}

function isAtLastStop({ state: { stop }, top, mayBeFull }: Stall): boolean {
  return mayBeFull && stop !== null && Math.abs(top - stop.percent) <= SAME_LEVEL;
}

/** An idle robot with enough charge gains nothing by leaving. */
function restsContentedly({ state, hasEnough, lacksCharge }: Stall): boolean {
  return state.isIdle && hasEnough && !lacksCharge;
}

/** The robot's job needs more, or its level is low and this pad has worked. */
function mustStay({ state, hasEnough, lacksCharge }: Stall): boolean {
  return hasEnough ? lacksCharge : state.visit.hasGained;
}

function isPrecise({ seenUncertainty }: ChargeState): boolean {
  return seenUncertainty <= 1;
}

function waitsOutPause({ isKnownToPause = false, isWanted }: ChargeState): boolean {
  return isKnownToPause && !isWanted;
}

/** When a pause no longer explains the stop as well as a slip does. */
function slipAtMs({ state, times }: Stall): number {
  if (waitsOutPause(state)) return times.pauseEndsAtMs;
  const { gainedAtMs, noCurrentAtMs } = state.visit;
  const pausedUntilMs = Math.max(gainedAtMs, noCurrentAtMs ?? NOW) + SHORT_PAUSE_MS;
  return Math.min(times.sureAtMs, Math.max(times.doubtAtMs, pausedUntilMs));
}

/** Whether a charge has stopped a while ago, and the battery has lost most of it again. */
export function hasLostGain(
  { visit, percent, lostPercent }: ChargeProgress,
  nowMs: number,
): boolean {
  const hasStopped =
    visit.hasGained && lostPercent > 0 && nowMs > visit.gainedAtMs + SHORT_PAUSE_MS;
  return hasStopped && (percent ?? 100) < visit.firstPercent! + NEAR;
}

function hasFallen({ percent, visit, noise }: ChargeState): boolean {
  return percent !== null && percent <= visit.firstPercent! - SAME_LEVEL - 2 * noise;
}

/** The visit has shown neither current nor a gain, but the battery may be full. */
function endNearFull(state: ChargeState, percent: number): Ending {
  const { highest, stop, isTopUp, isWanted, needPercent } = state;
  const { doubtAtMs, sureAtMs, heldMs } = stallTimes(state);
  if (percent < highest - FAR) return endOnDeadPad(state);
  if (isTopUp && percent >= needPercent) return ['refused', doubtAtMs];
  if (stop === null || Math.abs(percent - stop.percent) > NEAR) return endOnDeadPad(state);
  // Only a working charger holds the level of a running robot.
  const provenMs = Math.max(sureAtMs, stop.atMs + heldMs);
  const isHeld = percent >= stop.percent && (!isWanted || provenMs === sureAtMs);
  return isHeld
    ? ['limit', provenMs]
    : ['stalled', Math.max(sureAtMs, awaitsChargerUntilMs(state))];
}

/** The visit has shown neither current nor a gain. */
function endOnDeadPad(state: ChargeState): Ending {
  const { visit, isPadKnown, isWanted, hasOtherPad, uncertainty, pointMs } = state;
  const { doubtAtMs, fallenAtMs, flatMs } = stallTimes(state);
  if (state.slip) return ['stalled', Math.max(doubtAtMs, awaitsChargerUntilMs(state))];
  if (hasFallen(state)) return ['no-charge', Math.min(doubtAtMs, fallenAtMs)];
  const isSharp = isPadKnown && pointMs !== null && (uncertainty < NEAR || state.isUnlifted);
  if (visit.noCurrentAtMs !== null || isSharp) return ['no-charge', doubtAtMs];
  const leavingHelps = !isPadKnown && (isWanted || hasOtherPad);
  return leavingHelps ? ['stalled', doubtAtMs] : ['no-charge', doubtAtMs + flatMs];
}

/** A robot that has docked again in vain stays, unless that would harm it or another robot. */
function awaitsChargerUntilMs(state: ChargeState): number {
  const { slip, isWanted, hasOtherPad, percent, lostPercent, levels } = state;
  const needsOtherPad = hasOtherPad && (percent ?? 100) <= levels.criticalBelow;
  return slip && !isWanted && !needsOtherPad && lostPercent <= FAR ? slip.untilMs : NOW;
}

/** Until the rate is known: a slow charge, and longer than a charger takes to test a battery. */
const UNLEARNED = { pointMs: 120_000, noCurrentMs: 60_000 } as const;
/** A relay, a charger and a filter settle within `min`, however fast the battery charges. */
const TIMEOUT_MS = { min: 5000, max: 3 * 3_600_000 } as const;

/** A charge that stops this high, after this gain, gets only a share of its own time to resume. */
const LIKELY_FULL = { percent: 75, points: 30, share: 1 / 4 } as const;

/** The timeouts of a visit. Each is the usual time to charge a number of points. */
export function stallTimes({
  visit,
  pointMs,
  restPointMs,
  uncertainty,
  staleMs = 0,
  highest,
  gain,
}: ChargeProgress) {
  const bounded = (ms: number): number =>
    Math.min(Math.max(ms, TIMEOUT_MS.min, staleMs), TIMEOUT_MS.max);
  const timeFor = (points: number): number => bounded(points * (pointMs ?? UNLEARNED.pointMs));
  const { gainedAtMs, noCurrentAtMs, flowedMs } = visit;
  const noCurrentMs = pointMs === null ? UNLEARNED.noCurrentMs : timeFor(2);
  // Gauges lag, and may dip as a charger starts.
  const flatPoints = 2 * uncertainty + 3;
  const flatMs = timeFor(flatPoints);
  // A trickle may be below the sensor's threshold, so a rising gauge also counts as progress.
  const fromMs = Math.max(noCurrentAtMs ?? gainedAtMs, gainedAtMs);
  const doubtAtMs = fromMs + (noCurrentAtMs === null ? flatMs : noCurrentMs);
  const flows = flowedMs === Number.POSITIVE_INFINITY;
  const surePoints = (flows ? 20 : 4) * flatPoints;
  const stoppedMs = timeFor(noCurrentAtMs === null ? surePoints : 30);
  // A battery that has never been higher may be full, so the charge just seen bounds the wait.
  const top = visit.maxPercent ?? 0;
  const seenMs = gain && !flows && top >= highest - SAME_LEVEL ? gain.ms : Number.POSITIVE_INFINITY;
  const isLikely =
    top >= LIKELY_FULL.percent && seenMs >= LIKELY_FULL.points * (gain?.pointMs ?? 0);
  const maxMs = Math.max(doubtAtMs - fromMs, seenMs * (isLikely ? LIKELY_FULL.share : 1.5));
  return {
    /** How long a sensor may report no current, and the gauge may stay unchanged. */
    noCurrentMs,
    flatMs,
    /** Until when a charger that has worked may pause. A fast test battery gets less time. */
    pauseEndsAtMs: fromMs + Math.max(stoppedMs, Math.min(MAX_PAUSE_MS, 1.5 * stoppedMs)),
    /** From when a level below the one at docking is more than a dip. */
    fallenAtMs: visit.sinceMs + timeFor(NEAR),
    /** When charging has probably stopped. */
    doubtAtMs,
    /** Like `doubtAtMs`, but far later while a sensor reports current. */
    guessAtMs: flows ? fromMs + timeFor(4 * flatPoints) : doubtAtMs,
    /** When neither a pause nor a slower charger is a likely explanation. */
    sureAtMs: fromMs + Math.min(maxMs, stoppedMs),
    /** How long a level must hold to show that a charger is holding it. */
    heldMs: Math.min(maxMs, Math.max(timeFor(60), bounded(2 * uncertainty * restPointMs))),
  };
}
