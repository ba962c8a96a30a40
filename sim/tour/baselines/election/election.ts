/**
 * The interface of textbook leader elections.
 *
 * An algorithm is a factory for one process. Its local variables are the paper's, and its message
 * handlers are in `receive`.
 */
import type { Timing } from '../../../../src/protocol/index.ts';
import type { Traffic } from '../../../air/traffic.ts';
import type { AnyMessage, Network, Process } from '../network.ts';
import type { Stations, World } from '../processes.ts';
import type { Ring, RingOrder } from './watch.ts';

/** A robot's belief about the leader. */
export interface Leadership {
  readonly leader: number;
  /** Raft's term or Roost's epoch; higher is newer. Null if elections are not numbered. */
  readonly epoch: number | null;
}

export interface Election<Message extends AnyMessage> extends Process<Message> {
  /**
   * Starts an election because the leader is missing or suspected. May be called again to retry.
   */
  begin(): void;
}

/** What an election algorithm needs besides the network. */
export interface ElectionContext {
  readonly timing: Timing;
  /** T in the papers: the longest time for a broadcast and all its answers, without loss. */
  readonly answersMs: number;
  readonly ring: Ring;
  /** Survives a crash. */
  readonly disk: Disk;
  /** Reports this robot's new leader, which may be itself. */
  follow(leader: number, epoch?: number): void;
}

/** A robot's persistent vote. */
export interface Disk {
  epoch: number;
  votedFor: number | null;
}

export interface ElectionAlgorithm<Message extends AnyMessage = AnyMessage> {
  /** The name that `roost compare` prints. */
  readonly name: string;
  /** The citation. */
  readonly source: string;
  /** All its message kinds. */
  readonly kinds: readonly Message[0][];
  /** The kind of its own heartbeats; null if it needs the failure detector of watch.ts. */
  readonly beat: Message[0] | null;
  /**
   * Ring algorithms need to know which robots are up, and need reliable links. The others use
   * timeouts.
   */
  readonly isRing: boolean;
  /** Creates one robot's process. */
  start(network: Network<Message>, context: ElectionContext): Election<Message>;
}

export interface ElectionWorld extends World {
  /** Used by ring algorithms and by those with an external failure detector. */
  readonly order: RingOrder;
}

/**
 * A common interface for a group that elects a leader, so that textbook algorithms and Roost get
 * the same measurements and faults.
 */
export interface ElectionGroup extends Stations {
  /** Election frames so far. Heartbeats do not count, except one that announces a new leader. */
  readonly traffic: Pick<Traffic, 'frames'>;
}

/** Called as soon as a robot adopts a leader. */
export type LeaderListener = (robot: number, leadership: Leadership) => void;
