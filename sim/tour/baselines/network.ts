/**
 * The environment of a textbook algorithm: numbered peers, timers and random numbers.
 *
 * The papers assume that no message is lost. Here that depends on the air and on the optional
 * reliable link.
 */

/**
 * A kind and its arguments. Encoded like Roost's frames: a CBOR array, with the kind in the header.
 */
export type AnyMessage = readonly [kind: string, ...parts: unknown[]];

export interface Network<Message extends AnyMessage> {
  /** The robot's own number, 0 .. robots - 1; `robots` is the number of the pad. */
  readonly self: number;
  readonly robots: number;
  /** All robots except this one. */
  readonly others: readonly number[];
  /** False after a crash, so that the initial token holder does not create a second token. */
  readonly isFirstIncarnation: boolean;
  /** One frame with broadcast, otherwise one per receiver. Messages to oneself use no frame. */
  send(to: number | readonly number[], message: Message): void;
  /** The callback is dropped if the process crashes first. */
  after(delayMs: number, act: () => void): void;
  /** A fraction in [0, 1). */
  random(): number;
}

export interface Process<Message extends AnyMessage> {
  receive(from: number, message: Message): void;
}

/** Observes a group's sends and deliveries, for space-time diagrams. */
export interface MessageObserver {
  /** A station hands a message to its radio. `message` is an id that is unique in the run. */
  onSend(from: number, kind: string, message: string): void;
  /** The message reaches one of its addressees. */
  onDeliver(to: number, message: string): void;
}

/**
 * Staggers the answers to one frame on a shared channel, as Roost does; otherwise they would all
 * collide. The published algorithms assume no shared channel, so staggering is our addition. Each
 * robot's messages still leave in order.
 *
 * `answered`: the kinds of messages that several robots answer at once.
 */
export function staggerAnswers<Message extends AnyMessage, Made extends Process<Message>>(
  network: Network<Message>,
  frameMs: number,
  answered: readonly Message[0][],
  start: (network: Network<Message>) => Made,
): Made {
  const { self, robots, after } = network;
  /** The delay for messages sent while handling a received one, which count as its answers. */
  let turnMs = 0;
  const unsaid: { isDue: boolean; readonly say: () => void }[] = [];
  const speak = (): void => {
    while (unsaid[0]?.isDue) unsaid.shift()!.say();
  };
  const process = start({
    ...network,
    send(to, message) {
      const next = { isDue: turnMs === 0, say: () => network.send(to, message) };
      unsaid.push(next);
      if (next.isDue) speak();
      else
        after(turnMs, () => {
          next.isDue = true;
          speak();
        });
    },
  });
  return {
    ...process,
    receive(from, message) {
      if (answered.includes(message[0])) turnMs = ((self - from - 1 + robots) % robots) * frameMs;
      process.receive(from, message);
      turnMs = 0;
    },
  };
}
