/**
 * Estimates how fast a gauge moves in one direction, in percent per millisecond.
 *
 * Gauges report whole percents, occasionally wrong ones, and batteries get swapped. So time is
 * measured between changes of the reading, jumps are ignored, and the effect of one sample is
 * bounded.
 */
import { SUDDEN } from './gauge.ts';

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
}

export const UNKNOWN_RATE: Rate = {
  from: null,
  lastPercent: 0,
  perMs: 0,
  samples: 0,
};

/** The span of a sample, so that an error of one percent matters little. A longer one counts more. */
const SPAN_PERCENT = 2;
/** The number of samples after which the rate counts as known. */
const ENOUGH_SAMPLES = 3;
/** The weight of a new sample once the rate is known, and of a long one twice that. */
const WEIGHT = 0.25;
/** A sample is clamped to within this factor of the known rate. */
const FACTOR = 3;

/**
 * Adds a reading. `direction` is 1 if the level should be rising, -1 if it should be falling. A change
 * far beyond `gaugeStep` is a battery swap or a wrong reading.
 */
export function addReading(
  rate: Rate,
  atMs: number,
  percent: number,
  direction: 1 | -1,
  gaugeStep = 1,
): Rate {
  const { from, lastPercent } = rate;
  if (!from) return { ...rate, from: { atMs, percent, isEdge: false }, lastPercent: percent };
  const step = percent - lastPercent;
  if (step === 0) return rate;
  const jumped = Math.abs(step) >= Math.max(SUDDEN, 1.5 * gaugeStep);
  const moved = (percent - from.percent) * direction;
  // A coarse gauge that goes back and forth crosses the same boundary twice.
  const isEdge = !jumped && step * direction > 0;
  const restarted = { ...rate, from: { atMs, percent, isEdge }, lastPercent: percent };
  if (jumped || !from.isEdge || moved <= -SPAN_PERCENT) return restarted;
  if (moved < SPAN_PERCENT) return { ...rate, lastPercent: percent };
  const tookMs = atMs - from.atMs;
  return tookMs > 0
    ? withSample(restarted, moved / tookMs, Math.floor(moved / SPAN_PERCENT))
    : restarted;
}

/** Ends the current sample, because the battery is now used for another activity. */
export function endSample(rate: Rate): Rate {
  return rate.from ? { ...rate, from: null } : rate;
}

/** Percent per millisecond; null until there are enough samples. */
export function perMsOf({ perMs, samples }: Rate): number | null {
  return samples < ENOUGH_SAMPLES ? null : perMs;
}

function withSample(rate: Rate, sample: number, count: number): Rate {
  const { perMs, samples } = rate;
  if (samples < ENOUGH_SAMPLES) return blend(rate, sample, count / (samples + count), count);
  const bounded = Math.min(Math.max(sample, perMs / FACTOR), perMs * FACTOR);
  return blend(rate, bounded, WEIGHT * Math.min(count, 2), count);
}

/** Averages times rather than rates, so that a burst of quick changes weighs little. */
function blend(rate: Rate, sample: number, weight: number, count: number): Rate {
  const pointMs = weight / sample + (1 - weight) / (rate.perMs || sample);
  return { ...rate, perMs: 1 / pointMs, samples: rate.samples + count };
}
