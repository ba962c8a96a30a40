/**
 * Centralised mutual exclusion: the pad admits one robot at a time and queues the others.
 *
 * Three messages per entry for any number of robots. The pad's memory is a single point of failure.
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
    /** The first robot is on the pad. */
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
