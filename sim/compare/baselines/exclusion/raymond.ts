/**
 * The robots are a tree, and each knows in which direction the token is. A request goes that way, once for all who wait
 * behind it; the token comes back along the same edges, which then point to its new place.
 *
 * About log N messages an entry, four where many wait.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';

type Message = readonly ['request'] | readonly ['privilege'];

/** A binary tree with robot 0 at its root. */
export const parentOf = (robot: number): number => (robot - 1) >> 1;

export const raymond: ExclusionAlgorithm<Message> = {
  name: 'Raymond',
  source: 'Raymond, A tree-based algorithm for distributed mutual exclusion, ACM TOCS 7(1) 1989',
  kinds: ['request', 'privilege'],

  start({ self, isFirstLife, send }, enter) {
    /** The neighbour in whose direction the token is, or oneself. */
    let holder = self === 0 && isFirstLife ? self : parentOf(self);
    let isUsing = false;
    let hasAsked = false;
    /** Neighbours that have asked, and oneself. */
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
