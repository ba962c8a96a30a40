/**
 * A common interface for a group that elects a leader, so that textbook algorithms and Roost get
 * the same measurements and faults.
 */
import type { Air } from '../../../air/air.ts';
import type { World } from '../processes.ts';
import type { Leadership } from './election.ts';
import type { RingOrder } from './watch.ts';

export interface ElectionWorld extends World {
  /** Used by ring algorithms and by those with an external failure detector. */
  readonly order: RingOrder;
}

export interface ElectionGroup {
  /** Stations 0 .. robots - 1 are the robots, and the next one is the pad. */
  readonly air: Air;
  /** Election frames so far. Heartbeats do not count, except one that announces a new leader. */
  readonly frames: number;
  crash(robot: number): void;
  /** Restarts a crashed robot. Only its disk survives. */
  start(robot: number): void;
  freeze(robot: number): void;
  thaw(robot: number): void;
}

/** Called as soon as a robot adopts a leader. */
export type LeaderListener = (robot: number, leadership: Leadership) => void;
