/** Random impairments of the air, as probabilities per copy of a frame. */

export interface Impairments {
  /** Share of copies that are lost independently. */
  loss: number;
  /** Share that a repeater sends a second time, by up to `lateMs` later. */
  duplication: number;
  /** Share that is delayed by up to `lateMs`, which reorders frames. */
  late: number;
  lateMs: number;
  /** Share with one bit flipped. */
  flips: number;
  /** Share of which the receiver gets a prefix only. */
  cuts: number;
  /** Share that the receiver's modem prepends to the next frame. */
  merges: number;
  /** Burst losses, independent for each directed link; null for none. */
  burst: Burst | null;
}

/**
 * The Gilbert-Elliott model (E. N. Gilbert, "Capacity of a burst-noise channel", 1960; E. O.
 * Elliott, 1963): a link is good or bad, and may change state before each frame. In the good state
 * only `Impairments.loss` applies.
 *
 * In the long run, begin / (begin + end) of the frames meet a bad link, in runs of 1 / end frames.
 */
export interface Burst {
  /** Probability per frame that a good link turns bad. */
  readonly begin: number;
  /** Probability per frame that a bad link turns good. */
  readonly end: number;
  /** Probability that a bad link loses a frame. */
  readonly loss: number;
}

export const CALM: Readonly<Impairments> = {
  loss: 0,
  duplication: 0,
  late: 0,
  lateMs: 0,
  flips: 0,
  cuts: 0,
  merges: 0,
  burst: null,
};

/** Whether every copy arrives intact and on time. */
export function isCalm(impairments: Impairments): boolean {
  return (
    impairments.loss === 0 &&
    impairments.burst === null &&
    impairments.late === 0 &&
    impairments.duplication === 0 &&
    impairments.flips === 0 &&
    impairments.cuts === 0 &&
    impairments.merges === 0
  );
}
