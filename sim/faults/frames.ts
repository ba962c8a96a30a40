/** Frame faults, which hit one copy of a frame, with the `Weather` probability of each. */
import type { Mishap } from '../air/fate.ts';

export const MISHAPS: Readonly<
  Record<
    Mishap,
    {
      readonly words: string;
      readonly weather: 'loss' | 'duplication' | 'late' | 'flips' | 'cuts' | 'merges';
    }
  >
> = {
  lose: { words: 'This frame does not arrive', weather: 'loss' },
  double: { words: 'This frame arrives twice', weather: 'duplication' },
  delay: { words: 'This frame comes late', weather: 'late' },
  flip: { words: 'A bit of this frame flips', weather: 'flips' },
  cut: { words: 'This frame is cut short', weather: 'cuts' },
  merge: { words: 'This frame runs into the next one', weather: 'merges' },
};

/** A fault of one copy of a frame at one receiver. */
export interface FrameMishap {
  readonly do: Mishap;
  /** The frame's name: sender/boot/sequence, such as `r2/3/17`. */
  readonly frame: string;
  readonly to: string;
  /** Which of the frame's copies, counted from 1 in the order of sending. */
  readonly copy: number;
}
