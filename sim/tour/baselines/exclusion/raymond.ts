/**
 * Raymond's tree algorithm. Each robot points to its neighbour in the direction of the token. One
 * request travels that way for all robots waiting behind it, and the token returns along the same
 * edges, reversing them.
 *
 * About log N messages per entry, and four under heavy load.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';

type Message = readonly ['request'] | readonly ['privilege'];

/** A binary tree with robot 0 at its root. */
export const parentOf = (robot: number): number => (robot - 1) >> 1;

export const raymond: ExclusionAlgorithm<Message> = {
  name: 'Raymond',
  source: 'Raymond, A tree-based algorithm for distributed mutual exclusion, ACM TOCS 7(1) 1989',
  kinds: ['request', 'privilege'],

  start({ self, isFirstIncarnation, send }, enter) {
    /** The neighbour in the direction of the token, or this robot if it has the token. */
    let holder = self === 0 && isFirstIncarnation ? self : parentOf(self);
    let isUsing = false;
    let hasAsked = false;
    /** Pending requests of neighbours and of this robot. */
    const queue: number[] = [];

    /** ASSIGN_PRIVILEGE and MAKE_REQUEST of the paper. */
    const proceed = (): void => {
      if (holder === self && !isUsing && queue.length > 0) {
        holder = queue.shift()!;
        hasAsked = false;
        if (holder === self) {
          isUsing = true;
          enter();
        } else send(holder, ['privilege']);
      }
      if (holder !== self && queue.length > 0 && !hasAsked) {
        hasAsked = true;
        send(holder, ['request']);
      }
    };

    return {
      request() {
        queue.push(self);
        proceed();
      },
      release() {
        isUsing = false;
        proceed();
      },
      receive(from, [kind]) {
        if (kind === 'request') queue.push(from);
        else holder = self;
        proceed();
      },
    };
  },
};
