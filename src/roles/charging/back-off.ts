/**
 * Per-pad exponential backoff after a failed turn. The delay is capped, so a dead pad or a blocked
 * route is still retried periodically.
 */
import type { PadIndex } from '../../protocol/index.ts';

interface BackOffEntry {
  readonly times: number;
  readonly untilMs: number;
}

export type BackOff = ReadonlyMap<PadIndex, BackOffEntry>;

/** The key for a backoff from all pads, used when the robot itself caused the failure. */
export const EVERY_PAD: PadIndex = -1;

export const NO_BACK_OFF: BackOff = new Map();

/** The first delay equals the time to detect the failure. It then doubles, up to this factor. */
const MAX_FACTOR = 8;
/** The maximum delay: an operator may have fixed the pad by then. */
const MAX_BACK_OFF_MS = 30 * 60_000;

/** Records a failed turn whose failure took `detectionMs` to detect. */
export function recordPadFailure(
  known: BackOff,
  pad: PadIndex,
  detectionMs: number,
  nowMs: number,
): BackOff {
  const times = (known.get(pad)?.times ?? 0) + 1;
  const forMs = Math.min(detectionMs * Math.min(2 ** (times - 1), MAX_FACTOR), MAX_BACK_OFF_MS);
  return new Map(known).set(pad, { times, untilMs: nowMs + forMs });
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
