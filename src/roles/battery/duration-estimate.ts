/**
 * Estimates of typical and worst-case durations from a smoothed mean and mean deviation, as TCP
 * estimates its timeouts (Jacobson 1988).
 */

import { type Fence, isSame, type PadFacts, type PadIndex } from '../../protocol/index.ts';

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

interface Turn {
  readonly fence: Fence;
  readonly sinceMs: number;
}

/** Learns turn durations by overhearing, because a robot that has just started has had no turn. */
export class OverheardTurns {
  estimate: DurationEstimate = UNKNOWN_DURATION;
  /** The current turn at each pad, if its start was overheard. */
  private readonly turns: (Turn | null)[] = [];

  /** When the current turn at this pad began; null if the pad is free or the start was missed. */
  sinceMs(pad: PadIndex): number | null {
    return this.turns[pad]?.sinceMs ?? null;
  }

  observe(pads: readonly PadFacts[], nowMs: number): void {
    for (const { index: pad, view } of pads) {
      const turn = this.turns[pad];
      // A robot on standby leaves as soon as another one asks, so its turn counts as over.
      const inside = view.use === 'standby' ? null : view.inside;
      if (turn === undefined) this.turns[pad] = null;
      else if (turn && !(inside && isSame(inside, turn.fence))) {
        this.estimate = addDuration(this.estimate, nowMs - turn.sinceMs);
        this.turns[pad] = null;
      }
      if (inside && turn !== undefined) this.turns[pad] ??= { fence: inside, sinceMs: nowMs };
    }
  }
}
