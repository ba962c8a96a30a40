/**
 * Maekawa's mutual exclusion. A robot needs the votes of its quorum. Any two quorums share a
 * member, which votes for one robot at a time.
 *
 * With quorums of size K, an entry takes 3 (K - 1) messages without contention, and up to 5 (K - 1)
 * if votes are recalled. Recalling prevents deadlock between robots that each hold some of the
 * votes.
 */
import { type ExclusionAlgorithm, isBefore, type Timestamp } from './exclusion.ts';
import { quorumOf } from './quorums.ts';

/** `time` identifies the request, because an INQUIRE may arrive after that has been served. */
type Message = readonly [
  kind: 'request' | 'locked' | 'failed' | 'inquire' | 'relinquish' | 'release',
  time: number,
];

export const maekawa: ExclusionAlgorithm<Message> = {
  name: 'Maekawa',
  source:
    'Maekawa, A sqrt(N) algorithm for mutual exclusion in decentralized systems, ACM TOCS 3(2) 1985; ' +
    'with the additional FAILED message from Sanders (The information structure of distributed mutual exclusion algorithms, 1987)',
  kinds: ['request', 'locked', 'failed', 'inquire', 'relinquish', 'release'],
  answered: ['request', 'release'],

  start({ self, robots, send }, enter) {
    const quorum = quorumOf(self, robots);
    let clock = 0;
    const arbiter = arbiterOf((robot, kind, time) => send(robot, [kind, time]));

    /** The timestamp of this robot's request; 0 if it has none. */
    let mine = 0;
    let isInside = false;
    const votes = new Set<number>();
    const refused = new Set<number>();
    /** Voters that want their vote back. They get it once any voter refuses this request. */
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

/** The voter role of each process. Its single vote goes to the oldest known request. */
function arbiterOf(reply: (robot: number, kind: Message[0], time: number) => void) {
  let locked: Timestamp | null = null;
  let hasInquired = false;
  /** The oldest first. */
  const waiting: Timestamp[] = [];

  const wait = (request: Timestamp): void => {
    const index = waiting.findIndex((other) => isBefore(request, other));
    waiting.splice(index < 0 ? waiting.length : index, 0, request);
  };
  const lockNext = (): void => {
    locked = waiting.shift() ?? null;
    hasInquired = false;
    if (locked) reply(locked.robot, 'locked', locked.time);
  };

  return {
    request(request: Timestamp): void {
      const first = waiting[0];
      wait(request);
      if (!locked) lockNext();
      else if (waiting[0] !== request || isBefore(locked, request))
        reply(request.robot, 'failed', request.time);
      else {
        // The previously oldest request has had no reply yet.
        if (first && isBefore(first, locked)) reply(first.robot, 'failed', first.time);
        if (!hasInquired) reply(locked.robot, 'inquire', locked.time);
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
