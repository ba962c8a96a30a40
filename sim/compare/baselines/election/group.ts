/**
 * Robots that need a leader, whatever the algorithm: the textbooks' and Roost itself are watched and struck the same way.
 */
import type { Air } from '../../../air/air.ts';
import type { World } from '../processes.ts';
import type { Leadership } from './election.ts';
import type { Order } from './watch.ts';

export interface ElectionWorld extends World {
  /** For algorithms that are told when their leader is dead, and for those with a ring. */
  readonly order: Order;
}

export interface ElectionGroup {
  /** Stations 0 .. robots - 1 are the robots, and the next one is the pad. */
  readonly air: Air;
  /** Of elections, so far. Beats are none of them, except for the one that tells of a new leader. */
  readonly frames: number;
  crash(robot: number): void;
  /** After a crash; it has lost what was not on its disk. */
  start(robot: number): void;
  freeze(robot: number): void;
  thaw(robot: number): void;
}

/** Hears what robots believe, at the moment at which they begin to. */
export type LeaderListener = (robot: number, leadership: Leadership) => void;
