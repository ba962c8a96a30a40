/**
 * Ask the pad: it lets one robot in at a time and keeps the others in a queue.
 *
 * Three messages an entry, whatever the number of robots. Everything hangs on the memory of one process.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';

type Message = readonly ['request'] | readonly ['grant'] | readonly ['release'];

export const centralised: ExclusionAlgorithm<Message> = {
  name: 'centralised',
  source: 'Tanenbaum & van Steen, Distributed Systems, 3rd edition 2017, section 6.3',
  kinds: ['request', 'grant', 'release'],

  start({ robots: pad, send }, enter) {
    return {
      request: () => send(pad, ['request']),
      release: () => send(pad, ['release']),
      receive: () => enter(),
    };
  },

  startPad({ send }) {
    /** The first one is on the pad. */
    const queue: number[] = [];
    return {
      receive(robot, [kind]) {
        if (kind === 'request') queue.push(robot);
        else queue.shift();
        if (queue.length > 0 && (kind === 'release' || queue.length === 1))
          send(queue[0]!, ['grant']);
      },
    };
  },
};
