/**
 * Mutual exclusion as textbooks have it: a robot asks, is let in, and leaves again.
 *
 * An algorithm is a function that makes one process: its variables are the paper's, its replies stand in `receive`.
 */
import type { AnyMessage, Network, Process } from '../network.ts';

export interface Exclusion<Message extends AnyMessage> extends Process<Message> {
  /** The robot wants to the pad; it will not ask again before it has left. */
  request(): void;
  /** The robot has left the pad. */
  release(): void;
}

export interface ExclusionAlgorithm<Message extends AnyMessage = AnyMessage> {
  /** As `roost compare` prints it. */
  readonly name: string;
  /** Author, title, where and when. */
  readonly source: string;
  /** All kinds of its messages. */
  readonly kinds: readonly Message[0][];
  /** Those that several robots answer at once: on a channel that all share, they take turns (turns.ts). */
  readonly answered?: readonly Message[0][];
  /** Makes the process of a robot, which calls `enter` when the pad is its own. */
  start(network: Network<Message>, enter: () => void): Exclusion<Message>;
  /** The process of the pad, where the algorithm gives it one. */
  startPad?(network: Network<Message>): Process<Message>;
}
