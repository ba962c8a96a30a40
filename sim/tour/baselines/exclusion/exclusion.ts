/**
 * The interface of textbook mutual exclusion: request, enter, release.
 *
 * An algorithm is a factory for one process. Its local variables are the paper's, and its message
 * handlers are in `receive`.
 */

import type { Traffic } from '../../../air/traffic.ts';
import type { AnyMessage, Network, Process } from '../network.ts';
import type { Stations } from '../processes.ts';

export interface Exclusion<Message extends AnyMessage> extends Process<Message> {
  /** Requests the pad. Not called again before `release`. */
  request(): void;
  /** The robot has left the pad. */
  release(): void;
}

export interface ExclusionAlgorithm<Message extends AnyMessage = AnyMessage> {
  /** The name that `roost compare` prints. */
  readonly name: string;
  /** The citation. */
  readonly source: string;
  /** All its message kinds. */
  readonly kinds: readonly Message[0][];
  /** Kinds that several robots answer. On a shared channel the answers are staggered (network.ts). */
  readonly answered?: readonly Message[0][];
  /** Creates one robot's process, which calls `enter` when it gets the pad. */
  start(network: Network<Message>, enter: () => void): Exclusion<Message>;
  /** Creates the pad's process, if the algorithm has one. */
  startPad?(network: Network<Message>): Process<Message>;
}

/** A Lamport timestamp, totally ordered by breaking ties with the robot's number (Lamport 1978). */
export interface Timestamp {
  readonly time: number;
  readonly robot: number;
}

export function isBefore(one: Timestamp, other: Timestamp): boolean {
  return one.time < other.time || (one.time === other.time && one.robot < other.robot);
}

/**
 * A common interface for a group that shares one pad, so that textbook algorithms and Roost get the
 * same workloads, measurements and faults.
 */
export interface ExclusionGroup extends Stations {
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
  /** A person reports that a crashed robot is out of the way. No textbook algorithm has this input. */
  reportMoved?(robot: number): void;
}

/** Notified as soon as a robot's belief that it holds the pad changes. */
export interface PadListener {
  /** The robot believes that it holds the pad. */
  onEnter(robot: number): void;
  /** The robot has left or crashed, or its lease has expired. */
  onExit(robot: number): void;
}
