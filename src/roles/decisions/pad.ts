/** Decides which pad a robot requests, and whether it also joins a second queue. */
import type { PadIndex, PadUse, Roster } from '../../protocol/index.ts';
import { TOP_UP_PERCENT, WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { aheadAt, isUsable, PAD_HEALTH, type PadOutlook, works } from '../queue/outlook.ts';
import { choosePad, weightOf } from './pad-selection.ts';
import { isFull, type RequestReason, type Situation } from './situation.ts';

export type PadReason =
  | 'soonest' // the robot expects to charge there first
  | 'others-failed' // another pad is closed or has failed
  | 'spare'; // no other robot needs it

/** The pads that a robot has requested. It stays in both queues until either grants its turn. */
export interface Awaited {
  readonly pad: PadIndex;
  readonly second: PadIndex | null;
}

/** The robot requests these pads from `atMs` on, unless something changes. */
export interface Destination extends Awaited {
  readonly reason: PadReason;
  readonly atMs: number;
}

/** The wait for an occupant, in visits. A free pad is better than one whose occupant gives way. */
const OCCUPANT_VISITS: Readonly<Record<PadUse, number>> = {
  charge: 1,
  'top-up': 0.4,
  standby: 0.2,
};
const TOP_UP = {
  /** Each top-up that was cut short multiplies the time for which the next one must be wanted. */
  factor: 4,
  /** The shortest delay per percent, as a fraction of `settleMs`: a LAN's slot is too tight. */
  minStep: 1 / 30,
  /** Requests for a free pad that stay open for this many leases were served unheard. */
  staleLeases: 2,
} as const;

/** Returns null if the robot should request no pad now, or should withdraw from those it `awaits`. */
export function decidePad(
  situation: Situation,
  reason: RequestReason,
  awaits: Awaited | null,
): Destination | null {
  if (reason === 'top-up' && !awaits) return sparePad(situation);
  const { pads, nowMs: atMs } = situation;
  const to = (pad: PadIndex, second: PadIndex | null): Destination => {
    const isSound = !situation.defect && !situation.report.isStranded;
    const avoids = isSound && works(outlookOf(situation, pad)) && !pads.every(works);
    return { pad, second, reason: avoids ? 'others-failed' : 'soonest', atMs };
  };
  if (!awaits) {
    const open = pads.filter(({ health }) => health !== 'closed');
    const best =
      reason === 'command' ? bestOf(situation, open.map(withoutSuspicion)) : bestPad(situation);
    return best && to(best.pad, null);
  }
  const { pad, second } = awaits;
  if (shouldMove(situation, outlookOf(situation, pad)))
    return second === null ? null : to(second, null);
  const other = reason === 'top-up' ? null : secondPad(situation, awaits);
  return to(pad, other?.pad ?? second);
}

/** An operator's command retries a pad that may have been repaired. */
function withoutSuspicion(pad: PadOutlook): PadOutlook {
  return pad.health === 'suspect' ? { ...pad, health: 'working' } : pad;
}

function outlookOf({ pads }: Situation, index: PadIndex): PadOutlook {
  return pads.find(({ pad }) => pad === index)!;
}

function rankOf({ health }: PadOutlook): number {
  return PAD_HEALTH.indexOf(health);
}

function healthiest(pads: readonly PadOutlook[]): readonly PadOutlook[] {
  const best = Math.min(...pads.map(rankOf));
  return pads.filter((pad) => rankOf(pad) === best);
}

/** A pad that has failed has the shortest queue, so it must not be chosen while another works. */
function candidates({ pads }: Situation): readonly PadOutlook[] {
  const isAvoided = ({ health, backOff }: PadOutlook): boolean =>
    !!backOff || health === 'closed' || (health === 'suspect' && pads.some(works));
  return healthiest(pads.filter((pad) => !isAvoided(pad)));
}

export function bestPad(situation: Situation): PadOutlook | null {
  return bestOf(situation, candidates(situation));
}

function visitsAhead({ before, occupant }: PadOutlook): number {
  return before + (occupant ? OCCUPANT_VISITS[occupant.use] : 0);
}

function bestOf(situation: Situation, pads: readonly PadOutlook[]): PadOutlook | null {
  if (pads.length <= 1) return pads[0] ?? null;
  const { id, report, trips, visitMs } = situation;
  const offers = healthiest(pads).map((outlook) => {
    const { pad, waitMs } = outlook;
    const reachMs = report.reachMs?.[pad];
    // The robot can move closer while it waits.
    const wayMs =
      reachMs === undefined ? trips.usualMsTo(pad) : Math.max(0, reachMs - (waitMs ?? 0));
    return { pad, ahead: visitsAhead(outlook), wayMs, weight: weightOf(id, situation.padId(pad)) };
  });
  return outlookOf(situation, choosePad(offers, visitMs)!);
}

function shouldMove(situation: Situation, pad: PadOutlook): boolean {
  if (pad.health === 'working' || pad.health === 'suspect') return false;
  return (
    pad.health === 'closed' || candidates(situation).some((other) => rankOf(other) < rankOf(pad))
  );
}

/** Another pad that would serve the robot sooner, even from the end of its queue. */
function secondPad(situation: Situation, { pad, second }: Awaited): PadOutlook | null {
  const { pads, battery, demand, isCritical } = situation;
  if (pads.length === 1) return null;
  const usable = (isCritical ? pads : candidates(situation)).filter(isUsable);
  const first = outlookOf(situation, pad);
  const kept = usable.find((other) => other.pad === second);
  const ahead = Math.min(stayersAt(first), stayersAt(kept ?? first));
  const usedPercent = demand.askedAtPercent - (battery.percent ?? demand.askedAtPercent);
  // Waiting has cost more than a drive to another pad would.
  const isImpatient = isCritical || usedPercent >= WORTHWHILE_PERCENT;
  // A pad that looks free may still be broken, which is not worth a place in a second queue.
  const mayProbe = !kept || isCritical;
  // A top-up gives way only at the midpoint, so an empty pad is sooner than that too.
  const isBehindTopUp = !kept && first.occupant?.use === 'top-up';
  const isSooner = (other: PadOutlook): boolean =>
    stayersAt(other) < ahead || (isBehindTopUp && visitsAhead(other) === 0);
  const sooner = usable.filter((other) => isSooner(other) && (mayProbe || other.occupant));
  if (isImpatient) return bestOf(situation, sooner);
  // Otherwise, only a pad that no robot needs counts. The robots ahead get time to request it first.
  const isLeftOver = ({ atMs, spareSinceMs }: PadOutlook): boolean =>
    first.before === 0 || atMs - (spareSinceMs ?? atMs) > first.before * situation.timing.leaseMs;
  const unneeded = sooner.filter((other) => stayersAt(other) === 0 && isLeftOver(other));
  const best = bestOf(situation, [first, ...unneeded]);
  return best === first ? null : best;
}

/** The robots ahead of this one, without an occupant that gives way. */
function stayersAt(pad: PadOutlook): number {
  return Math.floor(visitsAhead(pad));
}

/** Which of the requested pads will grant the turn first. */
export function likelyPad(situation: Situation, { pad, second }: Awaited): PadOutlook {
  const [first, other] = [outlookOf(situation, pad), outlookOf(situation, second ?? pad)];
  return other.occupant && aheadAt(other) < aheadAt(first) ? other : first;
}

/**
 * Every robot that could top up waits a moment per percent of its battery, so the emptiest asks first,
 * and the others overhear that the pad is taken. Top-ups thus stay out of the queues.
 */
function sparePad(situation: Situation): Destination | null {
  const { battery, levels, demand, timing, settleMs, nowMs } = situation;
  // Charged robots must not take the pad from each other.
  const needsEmptyPad = situation.isParked && !isWorthSwap(situation);
  const isSpare = (pad: PadOutlook): boolean =>
    needsEmptyPad ? aheadAt(pad) === 0 && pad.health === 'working' : pad.health !== 'out-of-order';
  const spare = candidates(situation).filter((pad) => pad.spareSinceMs !== null && isSpare(pad));
  if (spare.length === 0) return null;
  const wantedAtMs = demand.topUpSinceMs ?? nowMs;
  const readyAtMs = wantedAtMs + settleMs * TOP_UP.factor ** demand.shortTopUps;
  // Separates robots whose gauges agree.
  const fraction = weightOf(situation.id, `${battery.percent}`) / 2 ** 32;
  const steps = Math.max(0, battery.percent! - levels.requestBelow) + fraction;
  const delayMs = steps * Math.max(timing.slotMs, TOP_UP.minStep * settleMs);
  const dueMs = ({ spareSinceMs, queue }: PadOutlook): number => {
    const staleMs = queue.length > 0 ? TOP_UP.staleLeases * timing.leaseMs : 0;
    return Math.max(Math.max(spareSinceMs!, wantedAtMs) + staleMs, readyAtMs) + delayMs;
  };
  const atMs = Math.max(nowMs, Math.min(...spare.map(dueMs)));
  const due = spare.filter((pad) => dueMs(pad) <= atMs);
  return { pad: bestOf(situation, due)!.pad, second: null, reason: 'spare', atMs };
}

/** Whether a robot at rest would gain enough to take a pad from a robot on standby. */
function isWorthSwap({ battery, targets, lastVisit }: Situation): boolean {
  // A visit that no queue has shortened shows how high this battery and its gauge get.
  const reached =
    lastVisit?.isComplete && lastVisit.goal >= targets.chargeTo ? lastVisit.percent : null;
  const top = Math.min(targets.chargeTo, reached ?? battery.limit ?? 100);
  if (battery.percent! > top - TOP_UP_PERCENT) return false;
  // A coarse gauge shows a whole step as soon as one point is gone.
  return reached === null || reached - battery.percent! > battery.gauge.step;
}

/**
 * Whether a robot that has docked without a turn may ask for one. An idle one may stand by there.
 * A backoff limits the robot's own attempts, so it does not apply once the robot `isPlaced` there.
 */
export function mayClaim(situation: Situation, index: PadIndex, isPlaced = false): boolean {
  if (isFull(situation) && situation.report.activity !== 'idle') return false;
  return situation.pads.some(
    ({ pad, health, backOff }) => pad === index && health !== 'closed' && (isPlaced || !backOff),
  );
}

/** Whether a robot that has docked at the wrong pad may give up its turn to charge there. */
export function mayReplace(
  { pads }: Situation,
  roster: Roster,
  intended: PadIndex,
  index: PadIndex,
): boolean {
  // The robot holds the corridors of the intended pad, but may have driven through others.
  if ([intended, index].some((one) => roster.pads[one]!.through?.length)) return false;
  const pad = pads.find((one) => one.pad === index);
  return !!pad && (works(pad) || pad.health === 'suspect') && aheadAt(pad) === 0;
}
