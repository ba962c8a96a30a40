/** Whether a robot would start a job now, and for how long that will stay so. */

import type { Availability } from '../charging/requests.ts';
import { goalAt, isCalledOff } from '../decisions/leave.ts';
import type { View } from '../member/step.ts';
import { UNLEARNED } from '../requests/plan.ts';
import type { RequestBook } from '../requests/request-book.ts';
import type { ChargeSession } from './charge-session.ts';
import { type Facts, obstacleOf } from './guards.ts';
import type { Parking } from './parking.ts';
import type { Pursuit } from './pursuit.ts';

export interface AvailabilityParts extends Facts {
  readonly parking: View<Parking, 'by'>;
  readonly book: View<RequestBook, 'parkedUntilMs'>;
  readonly pursuit: View<Pursuit, 'plans'>;
  readonly session: Facts['session'] & View<ChargeSession, 'plan'>;
}

type Reason = NonNullable<Availability['unavailableReason']>;

export function availabilityOf(parts: AvailabilityParts, nowMs: number): Availability {
  const reason = reasonOf(parts);
  const endMs = reason ? freeAtMs(parts, reason) : neededAtMs(parts);
  const isKnown = endMs !== null && Number.isFinite(endMs);
  const seconds = isKnown ? Math.max(0, Math.round((endMs - nowMs) / 1000)) : null;
  if (!reason)
    return { available: true, ...(seconds !== null && { availableForSeconds: seconds }) };
  return {
    available: false,
    unavailableReason: reason,
    ...(seconds !== null && { availableInSeconds: seconds }),
  };
}

function reasonOf(parts: AvailabilityParts): Reason | null {
  const { current, situation } = parts;
  const { demand, report, isParked } = situation;
  const obstacle = obstacleOf(parts);
  if (obstacle || isParked) return obstacle ?? 'parked';
  if (demand.deadline === 'met') return 'deadline';
  // Only a program that reports its activity can call its robot back from a top-up.
  const isOptional = report.activity !== undefined && isCalledOff(situation) && !demand.command;
  if (
    !demand.deadline &&
    (current.phase === 'working' || (isOptional && current.phase !== 'parked'))
  )
    return report.activity === 'busy' ? 'busy' : null;
  return current.turn ? 'charging' : 'needs-charge';
}

/** When the robot expects to be back at work; null if that is unknown. */
function freeAtMs(parts: AvailabilityParts, reason: Reason): number | null {
  const { current, situation, session, parking, book, pursuit } = parts;
  const { battery, trips, nowMs } = situation;
  if (reason === 'parked') return parking.by === 'schedule' ? (book.parkedUntilMs ?? null) : null;
  if (reason !== 'deadline' && reason !== 'charging' && reason !== 'needs-charge') return null;
  const begun = [...pursuit.plans].filter(([{ status }]) => status !== 'planned');
  if (begun.length > 0) return Math.max(...begun.map(([, { claim }]) => claim.untilMs));
  if (current.phase === 'leaving') return nowMs;
  if (session.plan?.expectedAtMs) return session.plan.expectedAtMs;
  const pad = (current.turn ?? current.request)?.pad;
  if (pad === undefined || battery.percent === null) return null;
  const outlook = situation.outlookOf(pad);
  const waitMs = current.turn ? 0 : outlook.turnInMs;
  const chargeMs = battery.chargeMs(pad, battery.percent, goalAt(situation, outlook));
  const driveMs = current.phase === 'charging' ? 0 : (trips.usualMs ?? 0);
  return waitMs === null || chargeMs === null ? null : nowMs + waitMs + driveMs + chargeMs;
}

/** When a robot that worked from now on would leave to charge. A reported job prevents a top-up. */
function neededAtMs({ situation, pursuit }: AvailabilityParts): number | null {
  const { battery, levels, targets, report, nowMs } = situation;
  const level = Math.max(levels.requestBelow, report.activity ? 0 : targets.topUpBelow);
  const points = (battery.percent ?? level) - level;
  const workMs = battery.workMs(level + points, level);
  const visits = [...pursuit.plans.values()].filter(({ claim }) => claim.needsMs > 0);
  const startMs = Math.min(...visits.map((plan) => plan.startMs));
  if (workMs !== null) return Math.min(nowMs + workMs, startMs);
  // A battery of unknown size may not last until a distant deadline.
  return startMs < nowMs + points * UNLEARNED.workPointMs ? startMs : null;
}
