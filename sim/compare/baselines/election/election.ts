/**
 * Elections as textbooks have them: robots that miss their leader agree on another one.
 *
 * An algorithm is a function that makes one process: its variables are the paper's, its replies stand in `receive`.
 */
import type { Timing } from '../../../../src/protocol/index.ts';
import type { AnyMessage, Network, Process } from '../network.ts';
import type { Ring } from './ring.ts';

/** What a robot believes of who leads. */
export interface Leadership {
  readonly leader: number;
  /** Raft's term and Roost's epoch: a later one outdates it. Null where elections have no number. */
  readonly epoch: number | null;
}

export interface Election<Message extends AnyMessage> extends Process<Message> {
  /** There is no leader, or it seems dead: look for a new one. May be called again when nobody was found. */
  begin(): void;
}

/** What an election stands on, besides the network. */
export interface Ground {
  readonly timing: Timing;
  /** So long a question to everybody and all answers to it take at most, while nothing is lost: T of the papers. */
  readonly answersMs: number;
  readonly ring: Ring;
  /** Survives a crash. */
  readonly disk: Disk;
  /** From now on this robot follows that one, or leads itself. */
  follow(leader: number, epoch?: number): void;
}

/** Where a robot keeps its vote. */
export interface Disk {
  epoch: number;
  votedFor: number | null;
}

export interface ElectionAlgorithm<Message extends AnyMessage = AnyMessage> {
  /** As `roost compare` prints it. */
  readonly name: string;
  /** Author, title, where and when. */
  readonly source: string;
  /** All kinds of its messages. */
  readonly kinds: readonly Message[0][];
  /** The kind of the beats by which its robots notice that their leader is dead; null for those that must be told (watch.ts). */
  readonly beat: Message[0] | null;
  /** Robots speak to their neighbours alone: each must know who is up, and no message may get lost. All others have time-outs. */
  readonly isRing: boolean;
  /** Makes the process of a robot. */
  start(network: Network<Message>, ground: Ground): Election<Message>;
}
