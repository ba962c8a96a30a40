/**
 * Per-pad exponential backoff after a failed turn. The delay is capped, so a dead pad or a blocked
 * route is still retried periodically.
 */
import type { PadIndex } from '../../protocol/index.ts';

interface BackOffEntry {
  readonly times: number;
  readonly untilMs: number;
  /** Until this time, the robot uses the pad only if no other one works. */
  readonly suspectUntilMs: number | null;
  /** The pad has charged another robot since the first of these failures. */
  readonly worksForOthers: boolean;
}

export type BackOff = ReadonlyMap<PadIndex, BackOffEntry>;

/** The key for a backoff from all pads, used when the robot itself caused the failure. */
export const EVERY_PAD: PadIndex = -1;

export const NO_BACK_OFF: BackOff = new Map();

/** The first delay equals the time to detect the failure. It then doubles, up to this factor. */
const MAX_FACTOR = 8;
/** The maximum delay: an operator may have fixed the pad by then. */
const MAX_BACK_OFF_MS = 30 * 60_000;

/** A pad is suspect for this many times the detection time, growing with each failure up to a cap. */
const SUSPECT = { factor: 16, growth: 4, maxMs: 12 * 3_600_000 } as const;

/**
 * Records a failed turn whose failure took `detectionMs` to detect.
 * A pad on which the robot `hasGained` is not suspect.
 */
export function recordPadFailure(
  known: BackOff,
  pad: PadIndex,
  detectionMs: number,
  nowMs: number,
  hasGained = false,
): BackOff {
  const times = (known.get(pad)?.times ?? 0) + 1;
  const forMs = Math.min(detectionMs * Math.min(2 ** (times - 1), MAX_FACTOR), MAX_BACK_OFF_MS);
  const suspectMs = detectionMs * SUSPECT.factor * SUSPECT.growth ** (times - 1);
  return new Map(known).set(pad, {
    times,
    untilMs: nowMs + forMs,
    suspectUntilMs: hasGained ? null : nowMs + Math.min(suspectMs, SUSPECT.maxMs),
    worksForOthers: known.get(pad)?.worksForOthers ?? false,
  });
}

/** The pad may have been repaired. That counts only once, because a pad may fail for one robot. */
export function recordOtherSuccess(known: BackOff, pad: PadIndex): BackOff {
  const entry = known.get(pad);
  if (!entry || entry.suspectUntilMs === null || entry.worksForOthers) return known;
  return new Map(known).set(pad, { ...entry, suspectUntilMs: null, worksForOthers: true });
}

/** An urgent robot leaves it to others to find out whether the pad has been repaired. */
export function isSuspect(
  known: BackOff,
  pad: PadIndex,
  isUrgent: boolean,
  nowMs: number,
): boolean {
  const untilMs = known.get(pad)?.suspectUntilMs ?? null;
  return untilMs !== null && (isUrgent || nowMs < untilMs);
}

/** Clears the backoff, because the pad has delivered charge. */
export function recordPadSuccess(known: BackOff, pad: PadIndex): BackOff {
  if (!known.has(pad) && !known.has(EVERY_PAD)) return known;
  const rest = new Map(known);
  rest.delete(pad);
  rest.delete(EVERY_PAD);
  return rest;
}

export function isBackingOff(known: BackOff, pad: PadIndex, nowMs: number): boolean {
  const lasts = (key: PadIndex): boolean => nowMs < (known.get(key)?.untilMs ?? nowMs);
  return lasts(pad) || lasts(EVERY_PAD);
}

/** When the earliest active backoff expires; null if none is active. */
export function nextTryMs(known: BackOff, nowMs: number): number | null {
  const ends = [...known.values()].map(({ untilMs }) => untilMs).filter((endMs) => endMs > nowMs);
  return ends.length === 0 ? null : Math.min(...ends);
}
