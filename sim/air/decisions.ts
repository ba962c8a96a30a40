/**
 * The source of the air's random decisions. Every decision is requested by name, so that the
 * implementation can draw it from a seed, log it, and follow the log in a later run.
 */

import type { Timeline } from '../../src/radio/timeline.ts';
import type { AirListener, Transmission } from './transmission.ts';

/** A fault that may hit one copy of a frame at one receiver. */
export type FrameFault = 'lose' | 'double' | 'delay' | 'flip' | 'cut' | 'merge';

export interface DecisionSource {
  /** Whether the fault hits this copy. Called at most once, and only if `probability` > 0. */
  occurs(
    frameFault: FrameFault,
    transmission: Transmission,
    to: number,
    probability: number,
  ): boolean;
  /**
   * A fraction in [0, 1) for this copy and purpose, independent of all other draws. The purposes
   * are `delay` and `double` (how late), `flip` (which bit), `cut` (where), `burst` (the link's
   * state transition) and, with the sender as `to`, `back-off 0`, `back-off 1` ... and `jitter`.
   * `stall start` and `stall length` belong to no frame (stalls.ts).
   */
  fraction(purpose: string, transmission: Transmission, to: number): number;
  /** The independent decisions of another link, by its index. Defaults to the same source. */
  forLink?(index: number): DecisionSource;
}

/** What the air and its parts are built from. */
export interface AirPorts {
  /** Number of stations, which are numbered from 0. */
  readonly stations: number;
  readonly timeline: Timeline;
  readonly decisions: DecisionSource;
  readonly listener: AirListener;
}
