/**
 * Estimates of typical and worst-case durations from a smoothed mean and mean deviation, as TCP
 * estimates its timeouts (Jacobson 1988).
 */

export interface DurationEstimate {
  readonly meanMs: number;
  readonly deviationMs: number;
  readonly samples: number;
}

export const UNKNOWN_DURATION: DurationEstimate = { meanMs: 0, deviationMs: 0, samples: 0 };

const MEAN_WEIGHT = 1 / 4;
const DEVIATION_WEIGHT = 1 / 4;
/** Nearly all samples lie below the mean plus this many deviations. */
const DEVIATIONS = 2;
/** A sample is capped at this multiple of the upper estimate, so a freeze does not distort it. */
const MAX_SAMPLE_FACTOR = 2;

export function addDuration(known: DurationEstimate, tookMs: number): DurationEstimate {
  const { meanMs, deviationMs, samples } = known;
  if (samples === 0) return { meanMs: tookMs, deviationMs: tookMs / 4, samples: 1 };
  const bounded = Math.min(tookMs, MAX_SAMPLE_FACTOR * longestMs(known)!);
  const error = bounded - meanMs;
  return {
    meanMs: meanMs + MEAN_WEIGHT * error,
    deviationMs: deviationMs + DEVIATION_WEIGHT * (Math.abs(error) - deviationMs),
    samples: samples + 1,
  };
}

/** The mean; null without samples. */
export function typicalMs({ meanMs, samples }: DurationEstimate): number | null {
  return samples === 0 ? null : meanMs;
}

/** The upper estimate; null without samples. */
export function longestMs({ meanMs, deviationMs, samples }: DurationEstimate): number | null {
  return samples === 0 ? null : meanMs + DEVIATIONS * deviationMs;
}
