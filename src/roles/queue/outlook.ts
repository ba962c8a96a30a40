/** What a robot expects of each pad. Its decisions, its program and its published state all use this. */
import type { MemberIndex, PadIndex, PadUse, Urgency } from '../../protocol/index.ts';
import { MAX_URGENCY } from '../charging/policy.ts';

/**
 * In multiples of `settleMs`. A shorter visit has charged no real battery, and says nothing about other
 * visits. No frame tells a robot when another one's sample motors are replaced.
 */
export const MIN_REAL_VISIT_SETTLES = 10;

/** From best to worst. */
export const PAD_HEALTH = [
  'working',
  'obstructed', // a silent robot may still stand on it
  'suspect', // it has recently failed this robot
  'out-of-order', // it is blocked, has reported a fault, or does not answer
  'closed', // it turns this robot away, or the robot cannot get there
] as const;

export type PadHealth = (typeof PAD_HEALTH)[number];

/** What a robot expects for itself. Null where unknown. */
export interface Prospect {
  /** Until its battery is almost empty, if it rests. */
  readonly lastsMs: number | null;
  /** For how long it will occupy the pad. */
  readonly needsMs: number | null;
}

export interface Waiter extends Prospect {
  readonly robot: MemberIndex;
  readonly urgency: Urgency;
  /** It waits because of a deadline. */
  readonly isDue?: boolean;
}

export interface PadOutlook {
  readonly pad: PadIndex;
  /** The durations count from this time, so that most frames need no decision. */
  readonly atMs: number;
  /** The other robot that has its turn, and why it is there. */
  readonly occupant: { readonly robot: MemberIndex; readonly use: PadUse } | null;
  /** Until the occupant leaves; null if unknown. */
  readonly freeInMs: number | null;
  /** The other robots that wait, in order. */
  readonly queue: readonly Waiter[];
  /** How many of them come before this robot. That is all of them, unless it has requested the pad. */
  readonly before: number;
  /** Until the turn of a robot at the end of the queue, and until this robot's; null if unknown. */
  readonly waitMs: number | null;
  readonly turnInMs: number | null;
  readonly health: PadHealth;
  /** After failed turns: how many in a row, and until when the robot stays away. */
  readonly backOff: { readonly times: number; readonly untilMs: number } | null;
  /** Since when no robot has charged there; null while one does. */
  readonly spareSinceMs: number | null;
}

/** How many robots use the pad before this one. */
export function aheadAt({ before, occupant }: PadOutlook): number {
  return before + (occupant ? 1 : 0);
}

/** Whether the robot knows of nothing that keeps the pad from charging it. */
export function works({ health }: PadOutlook): boolean {
  return health === 'working' || health === 'obstructed';
}

export function isUsable(pad: PadOutlook): boolean {
  return works(pad) && !pad.backOff;
}

/** A robot that is about to run empty waits for the pad. */
export function urgentWaits({ queue }: PadOutlook): boolean {
  return queue.some(({ urgency }) => urgency === MAX_URGENCY);
}
