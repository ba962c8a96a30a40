/**
 * Estimates how fast a gauge moves in one direction, in percent per millisecond.
 *
 * Gauges report whole percents, occasionally wrong ones, and batteries get swapped. So time is
 * measured between changes of the reading, jumps are ignored, and the effect of one sample is
 * bounded.
 */

interface GaugeReading {
  readonly atMs: number;
  readonly percent: number;
  /** The reading had just changed, so `percent` was exact at `atMs`. */
  readonly isEdge: boolean;
}

export interface Rate {
  /** The start of the next sample. */
  readonly from: GaugeReading | null;
  readonly lastPercent: number;
  readonly perMs: number;
  readonly samples: number;
  /** An upper bound on the rate, from periods in which the gauge barely moved. */
  readonly maxPerMs: number;
}

export const UNKNOWN_RATE: Rate = {
  from: null,
  lastPercent: 0,
  perMs: 0,
  samples: 0,
  maxPerMs: Number.POSITIVE_INFINITY,
};

/** The minimum span of a sample, so that an error of one percent matters little. */
const SPAN_PERCENT = 2;
/** A step of this size between two readings means a battery swap or a wrong reading. */
const JUMP_PERCENT = 5;
/** Noise may move the gauge against the expected direction by less than this. */
const REVERSAL_PERCENT = 2;
/** The number of samples after which the rate counts as known. */
const ENOUGH_SAMPLES = 3;
/** The weight of a new sample, once the rate is known. */
const WEIGHT = 0.25;
/** A sample is clamped to within this factor of the known rate. */
const FACTOR = 3;

/** Adds a reading. `direction` is 1 if the level should be rising, -1 if it should be falling. */
export function addReading(rate: Rate, atMs: number, percent: number, direction: 1 | -1): Rate {
  const { from, lastPercent } = rate;
  if (!from) return { ...rate, from: { atMs, percent, isEdge: false }, lastPercent: percent };
  const step = percent - lastPercent;
  if (step === 0) return rate;
  const jumped = Math.abs(step) >= JUMP_PERCENT;
  const moved = (percent - from.percent) * direction;
  const restarted = { ...rate, from: { atMs, percent, isEdge: !jumped }, lastPercent: percent };
  if (jumped || !from.isEdge || moved <= -REVERSAL_PERCENT) return restarted;
  if (moved < SPAN_PERCENT) return { ...rate, lastPercent: percent };
  const tookMs = atMs - from.atMs;
  return tookMs > 0 ? withSample(restarted, moved / tookMs) : restarted;
}

/** Ends the current sample, because the battery is now used for another activity. */
export function endSample(rate: Rate, atMs: number): Rate {
  const { from, lastPercent } = rate;
  if (!from) return rate;
  // Readings are whole percents, so the true change may be up to one percent larger.
  const moved = Math.abs(lastPercent - from.percent) + 1;
  const tookMs = atMs - from.atMs;
  const maxPerMs = tookMs > 0 ? Math.min(rate.maxPerMs, moved / tookMs) : rate.maxPerMs;
  return { ...rate, from: null, maxPerMs };
}

/** Percent per millisecond; null until there are enough samples. */
export function perMsOf({ perMs, samples }: Rate): number | null {
  return samples < ENOUGH_SAMPLES ? null : perMs;
}

/** The rate if known, otherwise its upper bound, which starts out infinite. */
export function maxPerMsOf(rate: Rate): number {
  return perMsOf(rate) ?? rate.maxPerMs;
}

function withSample(rate: Rate, sample: number): Rate {
  const { perMs, samples } = rate;
  if (samples < ENOUGH_SAMPLES)
    return { ...rate, perMs: (perMs * samples + sample) / (samples + 1), samples: samples + 1 };
  const bounded = Math.min(Math.max(sample, perMs / FACTOR), perMs * FACTOR);
  return { ...rate, perMs: perMs + WEIGHT * (bounded - perMs), samples: samples + 1 };
}
