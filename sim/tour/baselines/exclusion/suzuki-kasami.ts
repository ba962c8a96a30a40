/**
 * The Suzuki-Kasami token algorithm, on which Roost builds. The token's holder may enter
 * repeatedly. Other robots broadcast a request, since they do not know where the token is.
 *
 * N messages or two broadcast frames per entry, and none for the holder.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';

type Message =
  | readonly ['request', number: number]
  | readonly ['token', lastServed: readonly number[], queue: readonly number[]];

export const suzukiKasami: ExclusionAlgorithm<Message> = {
  name: 'Suzuki-Kasami',
  source: 'Suzuki & Kasami, A distributed mutual exclusion algorithm, ACM TOCS 3(4) 1985',
  kinds: ['request', 'token'],

  start({ self, robots, others, isFirstIncarnation, send }, enter) {
    const none = Array.from({ length: robots }, () => 0);
    /** RN of the paper: the highest request number heard of each robot. */
    const requested = [...none];
    /** Null while another robot has it; LN and Q of the paper. */
    let token: { lastServed: number[]; queue: number[] } | null =
      self === 0 && isFirstIncarnation ? { lastServed: none, queue: [] } : null;
    let isInside = false;

    const isWaiting = (robot: number): boolean =>
      requested[robot] === token!.lastServed[robot]! + 1;
    const passTo = (robot: number): void => {
      const { lastServed, queue } = token!;
      token = null;
      send(robot, ['token', lastServed, queue]);
    };
    const go = (): void => {
      isInside = true;
      enter();
    };

    return {
      request() {
        requested[self]! += 1;
        if (token) go();
        else send(others, ['request', requested[self]!]);
      },
      release() {
        isInside = false;
        const { lastServed, queue } = token!;
        lastServed[self] = requested[self]!;
        for (const robot of others)
          if (!queue.includes(robot) && isWaiting(robot)) queue.push(robot);
        const next = queue.shift();
        if (next !== undefined) passTo(next);
      },
      receive(from, message) {
        if (message[0] === 'token') {
          token = { lastServed: [...message[1]], queue: [...message[2]] };
          go();
          return;
        }
        requested[from] = Math.max(requested[from]!, message[1]);
        if (token && !isInside && isWaiting(from)) passTo(from);
      },
    };
  },
};
