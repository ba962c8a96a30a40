/** Decides whether a robot stops working before its turn. */
import { WORTHWHILE_PERCENT } from '../charging/levels.ts';
import type { PadOutlook } from '../queue/outlook.ts';
import { hasRoom, type Situation } from './situation.ts';

export type RestReason =
  | 'low'
  | 'job'
  | 'command'
  | 'critical'
  | 'deadline' // the robot keeps its level until then
  | 'outage' // no pad works
  | 'long-wait' // the battery would not outlast the queue
  | 'next'; // the pad is about to become free

/** The robot rests from `atMs` on, unless something changes. */
interface Rest {
  readonly reason: RestReason;
  readonly atMs: number;
}

/** A robot saves for this share of the announced visits. Their robots cut them short if necessary. */
const PLANNED_SHARE = 0.7;
/** Pads that have all failed are expected to stay so for a multiple of that time, up to four hours. */
const OUTAGE = { factor: 4, maxSettles: 4800, failedTurns: 3 } as const;
/** Safety factor on the drive to the pad: an idle pad costs more than a robot that is early. */
const DRIVE_MARGIN = 1.5;
/** The next robot goes back to work only for more than this share of a visit. */
const STAY_SHARE = 1 / 4;

/** `pad` is where the robot waits, or null without a request. Returns null if it keeps working. */
export function decideRest(
  situation: Situation,
  pad: PadOutlook | null,
  isResting: boolean,
): Rest | null {
  const reason = pad
    ? reasonInQueue(situation, pad, isResting)
    : reasonOutside(situation, isResting);
  if (reason) return { reason, atMs: situation.nowMs };
  const { demand, report, trips, visitMs } = situation;
  if (!pad || pad.before > 0 || demand.reason === 'top-up' || report.activity === 'busy')
    return null;
  if (!pad.occupant || pad.freeInMs === null)
    return isResting ? { reason: 'next', atMs: situation.nowMs } : null;
  const usualMs = trips.fromWorkMs ?? trips.usualMs ?? 0;
  // The body's estimate shrinks as it comes near, which must not send it back to work.
  const stayMs = isResting ? usualMs + STAY_SHARE * (visitMs ?? 0) : 0;
  const leadMs = DRIVE_MARGIN * (report.reachMs?.[pad.pad] ?? usualMs) + stayMs;
  return { reason: 'next', atMs: pad.atMs + pad.freeInMs - leadMs };
}

function reasonInQueue(
  situation: Situation,
  pad: PadOutlook,
  isResting: boolean,
): RestReason | null {
  const { demand, report, battery } = situation;
  if (demand.command !== null) return 'command';
  if (demand.reason === 'job') return 'job';
  if (demand.reason === 'top-up') return null;
  const isBusy = report.activity === 'busy';
  if (isBusy ? demand.reason === 'low' : battery.percent === null) return 'low';
  if ((isResting || !isBusy) && isLow(situation, isResting)) return 'low';
  if (savesForOutage(situation, isResting)) return 'outage';
  return isTooLong(situation, pad.turnInMs, isResting) ? 'long-wait' : null;
}

function reasonOutside(situation: Situation, isResting: boolean): RestReason | null {
  if (situation.isCritical) return 'critical';
  if (situation.demand.deadline === 'met') return 'deadline';
  const needsPad = situation.report.activity !== 'busy' && isLow(situation, isResting);
  if (!needsPad && !savesForOutage(situation, isResting)) return null;
  const isLost = ({ health, backOff }: PadOutlook): boolean =>
    health === 'closed' || (backOff?.times ?? 0) >= OUTAGE.failedTurns;
  return situation.pads.every(isLost) ? 'outage' : null;
}

/** A battery recovers a little at rest, which does not count. */
function isLow({ battery, levels }: Situation, isResting: boolean): boolean {
  return (battery.percent ?? 100) <= levels.requestBelow + (isResting ? WORTHWHILE_PERCENT : 0);
}

export function savesForOutage(situation: Situation, isSaving: boolean): boolean {
  const { outageMs, settleMs } = situation;
  const expectedMs = Math.min(OUTAGE.factor * outageMs, OUTAGE.maxSettles * settleMs);
  return isTooLong(situation, expectedMs, isSaving) && hasRoom(situation, isSaving);
}

/**
 * Whether resting for `waitMs` would make the battery critical. A robot that `isSaving` already
 * resumes only for a worthwhile amount of work.
 */
export function isTooLong(
  { battery, levels }: Situation,
  waitMs: number | null,
  isSaving: boolean,
): boolean {
  if (!waitMs || battery.percent === null) return false;
  const hysteresis = isSaving ? Math.max(WORTHWHILE_PERCENT, battery.uncertainty) : 0;
  const restMs = battery.restMs(battery.percent, levels.criticalBelow + hysteresis);
  return restMs !== null && restMs < PLANNED_SHARE * waitMs;
}
