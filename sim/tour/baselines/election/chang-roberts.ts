/**
 * The Chang-Roberts ring election. Each robot sends its id around the ring and discards lower ones.
 * Only the highest id returns to its sender, which announces itself in a second round.
 *
 * 2 N messages at best, about N ln N on a random ring, and N (N + 1) / 2 + N on a ring in reverse
 * order.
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
    /** This robot has sent its own id or a higher one, so lower ids are discarded. */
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
