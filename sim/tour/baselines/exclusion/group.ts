/**
 * A common interface for a group that shares one pad, so that textbook algorithms and Roost get the
 * same workloads, measurements and faults.
 */
import type { Air } from '../../../air/air.ts';
import type { Traffic } from '../../../air/traffic.ts';

export interface ExclusionGroup {
  /** Stations 0 .. robots - 1 are the robots, and the next one is the pad. */
  readonly air: Air;
  /** Frames sent for entries so far. */
  readonly traffic: Traffic;
  /** All other frames: heartbeats, renewals and elections. */
  readonly upkeep: Traffic;
  /** The current coordinator, if there is one. */
  readonly coordinator: number | null;
  /** Makes a robot request the pad. It must not have a pending request. */
  request(robot: number): void;
  /** The robot leaves the pad. */
  release(robot: number): void;
  crash(station: number): void;
  /** A person reports that a crashed robot is out of the way. No textbook algorithm has this input. */
  reportMoved?(robot: number): void;
  /** Restarts a crashed station. */
  start(station: number): void;
  freeze(station: number): void;
  thaw(station: number): void;
}

/** Notified as soon as a robot's belief that it holds the pad changes. */
export interface PadListener {
  /** The robot believes that it holds the pad. */
  onEnter(robot: number): void;
  /** The robot has left or crashed, or its lease has expired. */
  onExit(robot: number): void;
}
