/**
 * Staggers the answers to one frame on a shared channel, as Roost does; otherwise they would all
 * collide. The published algorithms assume no shared channel, so staggering is our addition. Each
 * robot's messages still leave in order.
 */
import type { AnyMessage, Network, Process } from './network.ts';

/** `answered`: the kinds of messages that several robots answer at once. */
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
