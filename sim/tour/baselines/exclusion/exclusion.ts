/**
 * The interface of textbook mutual exclusion: request, enter, release.
 *
 * An algorithm is a factory for one process. Its local variables are the paper's, and its message
 * handlers are in `receive`.
 */
import type { AnyMessage, Network, Process } from '../network.ts';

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
  /** Kinds that several robots answer. On a shared channel the answers are staggered (turns.ts). */
  readonly answered?: readonly Message[0][];
  /** Creates one robot's process, which calls `enter` when it gets the pad. */
  start(network: Network<Message>, enter: () => void): Exclusion<Message>;
  /** Creates the pad's process, if the algorithm has one. */
  startPad?(network: Network<Message>): Process<Message>;
}
