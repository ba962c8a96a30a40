/**
 * What a textbook algorithm sees of the world: numbered peers, and somebody who wakes it.
 *
 * Papers assume that no message is lost. Whether that is so is up to the air, and to a link in between.
 */

/** Its kind, and what it says. On the air it is a CBOR array, with the kind in the header, as Roost's own frames are. */
export type AnyMessage = readonly [kind: string, ...parts: unknown[]];

export interface Network<Message extends AnyMessage> {
  /** The robot's own number, 0 .. robots - 1; `robots` is the number of the pad. */
  readonly self: number;
  readonly robots: number;
  /** All robots but oneself. */
  readonly others: readonly number[];
  /** False after a crash: whoever began with the token must not begin with it again. */
  readonly isFirstLife: boolean;
  /** One frame on a broadcast medium, whoever it is for; otherwise one for each receiver. What is for oneself costs nothing. */
  send(to: number | readonly number[], message: Message): void;
  /** Never happens if the process dies before. */
  after(delayMs: number, act: () => void): void;
  /** A fraction in [0, 1). */
  random(): number;
}

export interface Process<Message extends AnyMessage> {
  receive(from: number, message: Message): void;
}
