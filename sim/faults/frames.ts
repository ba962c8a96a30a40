/** Frame faults, which hit one copy of a frame, with the `Impairments` probability of each. */
import type { FrameFault } from '../air/decisions.ts';

interface FrameFaultKind {
  readonly description: string;
  readonly impairment: 'loss' | 'duplication' | 'late' | 'flips' | 'cuts' | 'merges';
}

export const FRAME_FAULTS: Readonly<Record<FrameFault, FrameFaultKind>> = {
  lose: { description: 'This frame is lost', impairment: 'loss' },
  double: { description: 'This frame arrives twice', impairment: 'duplication' },
  delay: { description: 'This frame is delayed', impairment: 'late' },
  flip: { description: 'One bit of this frame is flipped', impairment: 'flips' },
  cut: { description: 'This frame is truncated', impairment: 'cuts' },
  merge: { description: 'This frame is merged with the next one', impairment: 'merges' },
};

/** A fault of one copy of a frame at one receiver. */
export interface FrameFaultEvent {
  readonly do: FrameFault;
  /** The frame's name: sender/boot/sequence, such as `r2/3/17`. */
  readonly frame: string;
  readonly to: string;
  /** Which of the frame's copies, counted from 1 in the order of sending. */
  readonly copy: number;
  /** On which link, counted from 1. Defaults to the first. */
  readonly link?: number | undefined;
}
