/**
 * Ask a few, chosen so that any two robots have one in common: it gives its vote to one robot at a time.
 *
 * With quorums of K, 3 (K - 1) messages an entry when nobody else asks, and up to 5 (K - 1) when votes must be called back: two
 * robots that have half of the votes each would otherwise wait for each other for ever.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';
import { quorumOf } from './quorums.ts';
import { isBefore, type Timestamp } from './timestamp.ts';

/** Each names the request that it is about: an INQUIRE may come when that is served already. */
type Message = readonly [
  kind: 'request' | 'locked' | 'failed' | 'inquire' | 'relinquish' | 'release',
  time: number,
];

export const maekawa: ExclusionAlgorithm<Message> = {
  name: 'Maekawa',
  source:
    'Maekawa, A sqrt(N) algorithm for mutual exclusion in decentralized systems, ACM TOCS 3(2) 1985; ' +
    'with the FAILED that Sanders found missing (The information structure of distributed mutual exclusion algorithms, 1987)',
  kinds: ['request', 'locked', 'failed', 'inquire', 'relinquish', 'release'],
  answered: ['request', 'release'],

  start({ self, robots, send }, enter) {
    const quorum = quorumOf(self, robots);
    let clock = 0;
    const arbiter = arbiterOf((robot, kind, time) => send(robot, [kind, time]));

    /** Time of its own request; 0 when it wants nothing. */
    let mine = 0;
    let isInside = false;
    const votes = new Set<number>();
    const refused = new Set<number>();
    /** Who wants its vote back, while it is open whether all others will vote for us. */
    const inquired = new Set<number>();

    const giveBack = (): void => {
      if (refused.size === 0 || isInside) return;
      for (const from of inquired) {
        votes.delete(from);
        refused.add(from);
        send(from, ['relinquish', mine]);
      }
      inquired.clear();
    };

    return {
      request() {
        clock += 1;
        mine = clock;
        send(quorum, ['request', mine]);
      },
      release() {
        isInside = false;
        for (const set of [votes, refused, inquired]) set.clear();
        send(quorum, ['release', mine]);
        mine = 0;
      },
      receive(from, [kind, time]) {
        clock = Math.max(clock, time);
        if (kind === 'request' || kind === 'relinquish' || kind === 'release') {
          arbiter[kind]({ time, robot: from });
          return;
        }
        if (time !== mine) return;
        if (kind === 'locked') {
          votes.add(from);
          refused.delete(from);
          if (votes.size < quorum.length) return;
          isInside = true;
          enter();
          return;
        }
        if (kind === 'failed') refused.add(from);
        else inquired.add(from);
        giveBack();
      },
    };
  },
};

/** The other half of each process: it has one vote, and the oldest request that it knows of shall have it. */
function arbiterOf(tell: (robot: number, kind: Message[0], time: number) => void) {
  let locked: Timestamp | null = null;
  let hasInquired = false;
  /** The oldest first. */
  const waiting: Timestamp[] = [];

  const wait = (request: Timestamp): void => {
    const place = waiting.findIndex((other) => isBefore(request, other));
    waiting.splice(place < 0 ? waiting.length : place, 0, request);
  };
  const lockNext = (): void => {
    locked = waiting.shift() ?? null;
    hasInquired = false;
    if (locked) tell(locked.robot, 'locked', locked.time);
  };

  return {
    request(request: Timestamp): void {
      const first = waiting[0];
      wait(request);
      if (!locked) lockNext();
      else if (waiting[0] !== request || isBefore(locked, request))
        tell(request.robot, 'failed', request.time);
      else {
        // It was the oldest until now, and has heard nothing yet.
        if (first && isBefore(first, locked)) tell(first.robot, 'failed', first.time);
        if (!hasInquired) tell(locked.robot, 'inquire', locked.time);
        hasInquired = true;
      }
    },
    relinquish(request: Timestamp): void {
      wait(request);
      lockNext();
    },
    release(): void {
      lockNext();
    },
  };
}
