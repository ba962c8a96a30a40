/**
 * Everybody sends its number round a ring, and swallows those that are lower. Only the highest comes home, and tells the others on a
 * second round.
 *
 * 2 N messages at best, about N ln N in a ring that nobody has sorted, N (N + 1) / 2 + N when it is sorted the wrong way.
 */
import type { ElectionAlgorithm } from './election.ts';

type Message = readonly [kind: 'election' | 'elected', robot: number];

export const changRoberts: ElectionAlgorithm<Message> = {
  name: 'Chang-Roberts',
  source:
    'Chang & Roberts, An improved algorithm for decentralized extrema-finding in circular configurations of processes, CACM 22(5) 1979',
  kinds: ['election', 'elected'],
  beat: null,
  isRing: true,

  start({ self, send }, { ring, follow }) {
    /** It has sent its own number, or a higher one, and none lower may pass any more. */
    let isTakingPart = false;

    const pass = (robot: number): void => {
      isTakingPart = true;
      send(ring.next, ['election', robot]);
    };

    return {
      begin: () => pass(self),
      receive(_, [kind, robot]) {
        if (kind === 'elected') {
          isTakingPart = false;
          if (robot === self) return;
          follow(robot);
          send(ring.next, ['elected', robot]);
        } else if (robot === self) {
          follow(self);
          send(ring.next, ['elected', self]);
        } else if (robot > self) pass(robot);
        else if (!isTakingPart) pass(self);
      },
    };
  },
};
