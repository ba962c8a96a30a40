/**
 * Robots that share one pad, whatever the algorithm: the textbooks' and Roost itself are asked, watched and struck the same way.
 */
import type { Air } from '../../../air/air.ts';
import type { Traffic } from '../../../air/traffic.ts';

export interface ExclusionGroup {
  /** Stations 0 .. robots - 1 are the robots, and the next one is the pad. */
  readonly air: Air;
  /** Frames that belong to entries, so far. */
  readonly traffic: Traffic;
  /** All others: beats, renewals, elections. */
  readonly upkeep: Traffic;
  /** The station that coordinates the others now, if there is one. */
  readonly coordinator: number | null;
  /** The robot wants to the pad. It must not want so already. */
  request(robot: number): void;
  /** The robot leaves the pad. */
  release(robot: number): void;
  crash(station: number): void;
  /** After a crash. */
  start(station: number): void;
  freeze(station: number): void;
  thaw(station: number): void;
}

/** Hears what robots believe, at the moment at which they begin to. */
export interface PadListener {
  /** It may be on the pad. */
  onEnter(robot: number): void;
  /** It may not any more: it has left, has crashed, or its time is up. */
  onExit(robot: number): void;
}
