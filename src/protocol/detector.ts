/**
 * The failure detector: an adaptive timeout for each watched member (after Chandra & Toueg 1996).
 *
 * A watch expects a sign of life in every interval, and suspects the member after two missed
 * intervals plus a margin. The margin tracks the mean and deviation of observed delays, as in TCP
 * (Jacobson 1988). Each false suspicion lengthens the timeout. That extension decays, because it
 * delays recovery when a leader really fails (docs/protocol.md, "Leader election").
 */
export interface Watch {
  /** When the last sign of life arrived, on the watcher's clock. */
  heardAtMs: number;
  /** The announced time until the next sign. */
  intervalMs: number;
  /** The smoothed lateness of signs, and its mean deviation. */
  lateMs: number;
  lateDeviationMs: number;
  /** Intervals added to the timeout because of false suspicions. */
  extraIntervals: number;
  suspected: boolean;
}

/** Missed intervals before suspicion. One lost frame must not trigger it. */
const MISSES = 2;
const MAX_EXTRA_INTERVALS = 6;
/** Added for each false suspicion. Every other sign of life subtracts the decay below. */
const EXTRA_INTERVALS_STEP = 0.5;
const EXTRA_INTERVALS_DECAY = 1 / 64;

export function startWatch(nowMs: number, intervalMs: number): Watch {
  return {
    heardAtMs: nowMs,
    intervalMs,
    lateMs: 0,
    lateDeviationMs: 0,
    extraIntervals: 0,
    suspected: false,
  };
}

/**
 * Records a sign of life and the interval until the next one. Returns true if the member was
 * falsely suspected.
 */
export function noteSign(watch: Watch, nowMs: number, nextIntervalMs: number): boolean {
  const wasSuspected = watch.suspected;
  const lateMs = Math.max(0, nowMs - watch.heardAtMs - watch.intervalMs);
  if (wasSuspected)
    watch.extraIntervals = Math.min(
      MAX_EXTRA_INTERVALS,
      watch.extraIntervals + EXTRA_INTERVALS_STEP,
    );
  else {
    watch.extraIntervals = Math.max(0, watch.extraIntervals - EXTRA_INTERVALS_DECAY);
    watch.lateDeviationMs += (Math.abs(lateMs - watch.lateMs) - watch.lateDeviationMs) / 4;
    watch.lateMs += (lateMs - watch.lateMs) / 8;
  }
  watch.heardAtMs = nowMs;
  watch.intervalMs = nextIntervalMs;
  watch.suspected = false;
  return wasSuspected;
}

/** The time at which a silent member is suspected. `marginMs` covers one exchange on the medium. */
export function suspectAtMs(watch: Watch, marginMs: number, minMs = 0): number {
  const adaptedMs = Math.min(watch.intervalMs, watch.lateMs + 4 * watch.lateDeviationMs);
  const usualMs = watch.intervalMs * (MISSES + watch.extraIntervals) + marginMs + adaptedMs;
  return watch.heardAtMs + Math.max(minMs, usualMs);
}
