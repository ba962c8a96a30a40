/**
 * On a channel that all share, those who answer the same frame do so one after the other, as Roost's robots do: else nobody would hear any
 * of them. Papers know of no channel, so this is not theirs. What a robot says still leaves in the order in which it was said.
 */
import type { AnyMessage, Network, Process } from './network.ts';

/** `answered`: the kinds of messages that several robots answer at once. */
export function inTurn<Message extends AnyMessage, Made extends Process<Message>>(
  network: Network<Message>,
  frameMs: number,
  answered: readonly Message[0][],
  start: (network: Network<Message>) => Made,
): Made {
  const { self, robots, after } = network;
  /** What is sent while a message is looked at, is an answer to it. */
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
