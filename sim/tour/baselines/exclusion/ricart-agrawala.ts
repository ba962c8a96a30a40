/**
 * The Ricart-Agrawala algorithm. A robot asks all others. One that is on the pad or has an older
 * request defers its reply until it leaves.
 *
 * 2 (N - 1) messages per entry, by merging Lamport's release and acknowledgement. With broadcast, N
 * frames without contention and three under full load, since one frame carries all deferred
 * replies.
 */
import { type ExclusionAlgorithm, isBefore, type Timestamp } from './exclusion.ts';

type Message = readonly ['request', time: number] | readonly ['reply'];

export const ricartAgrawala: ExclusionAlgorithm<Message> = {
  name: 'Ricart-Agrawala',
  source:
    'Ricart & Agrawala, An optimal algorithm for mutual exclusion in computer networks, CACM 24(1) 1981',
  kinds: ['request', 'reply'],
  answered: ['request'],

  start({ self, others, send }, enter) {
    let clock = 0;
    /** This robot's request, until it leaves the pad. */
    let mine: Timestamp | null = null;
    let repliesLeft = 0;
    let deferred: number[] = [];

    return {
      request() {
        clock += 1;
        mine = { time: clock, robot: self };
        repliesLeft = others.length;
        send(others, ['request', clock]);
        if (repliesLeft === 0) enter();
      },
      release() {
        mine = null;
        send(deferred, ['reply']);
        deferred = [];
      },
      receive(from, [kind, time]) {
        if (kind === 'request') {
          clock = Math.max(clock, time);
          if (mine && isBefore(mine, { time, robot: from })) deferred.push(from);
          else send(from, ['reply']);
        } else {
          repliesLeft -= 1;
          if (repliesLeft === 0) enter();
        }
      },
    };
  },
};
