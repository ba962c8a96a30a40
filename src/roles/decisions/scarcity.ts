/**
 * How robots share a pad that cannot keep all of them at work (docs/inside/charging-rules.md). Every swap
 * leaves the pad idle, so resting comes first, and a charge is cut short only if that is not enough.
 */
import type { Prospect } from '../queue/outlook.ts';

/** The robot on the pad. */
export interface Occupant {
  /** Since the start of its turn. */
  readonly spentMs: number;
  /** As in `Prospect`, if it left now. */
  readonly lastsMs: number | null;
  /** For how long a swap leaves the pad idle. */
  readonly swapMs: number;
}

/** A visit of this many swaps wastes so little that a longer one would save no robot. */
const EFFICIENT_SWAPS = 15;

/**
 * How much longer the occupant may stay so that every robot in `queue` docks before it is empty.
 * If the robots before one cannot all finish by then, they get equal shares of the time.
 */
export function timeToGiveWayMs(occupant: Occupant, queue: readonly Prospect[]): number {
  const { spentMs, swapMs } = occupant;
  const never = Number.POSITIVE_INFINITY;
  const ownMs = occupant.lastsMs ?? never;
  // The swap helps only if the occupant then survives a round of equally short visits.
  if (ownMs < queue.length * Math.min(spentMs, EFFICIENT_SWAPS * swapMs)) return never;
  let leftMs = never;
  let othersMs = 0;
  for (const [before, { lastsMs, needsMs }] of queue.entries()) {
    if (lastsMs !== null && lastsMs < ownMs) {
      const shareMs = (spentMs + lastsMs) / (before + 1) - spentMs;
      leftMs = Math.min(leftMs, Math.max(shareMs, lastsMs - othersMs));
    }
    othersMs += needsMs ?? never;
  }
  return Math.max(0, leftMs);
}
