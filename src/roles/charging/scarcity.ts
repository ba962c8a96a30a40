/**
 * How robots share a pad that cannot keep all of them at work (docs/reference/charging-rules.md). Every swap
 * leaves the pad idle, so resting comes first, and a charge is cut short only if that is not enough.
 */

/** What a robot expects, counted from now. Null where unknown. */
export interface Prospect {
  /** Until its battery is almost empty, if it rests. */
  readonly lastsMs: number | null;
  /** For how long it will occupy the pad. */
  readonly needsMs: number | null;
}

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

/**
 * Whether a robot should pass its turn on. Overtaking is bounded, so an almost empty robot can be
 * stuck behind robots that have plenty. `shortMs` is the length of the shortest useful visit.
 */
export function shouldPass(ownMs: number, shortMs: number, queue: readonly Prospect[]): boolean {
  const isTooLate = ({ lastsMs }: Prospect, before: number): boolean =>
    lastsMs !== null && lastsMs < (before + 1) * shortMs;
  return ownMs > 2 * (queue.length + 1) * shortMs && queue.some(isTooLate);
}
