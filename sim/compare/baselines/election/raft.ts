/**
 * Whoever misses the leader first asks everybody for a vote, in a new term. Each has one vote a term, so that two majorities
 * cannot be; when votes are split, somebody tries again after a time of its own chance.
 *
 * One request, the votes, and the first beat of the winner: N frames where one reaches all. There is no bound on the number of tries.
 */
import { majority } from '../../../../src/protocol/index.ts';
import type { ElectionAlgorithm } from './election.ts';

type Message =
  | readonly ['request-vote', term: number]
  | readonly ['vote', term: number, isGranted: boolean]
  /** The first one tells who leads; all others are beats, and no part of an election. */
  | readonly [kind: 'append-entries' | 'heartbeat', term: number];

export const raft: ElectionAlgorithm<Message> = {
  name: 'Raft',
  source:
    'Ongaro & Ousterhout, In search of an understandable consensus algorithm, USENIX ATC 2014, section 5.2: the election alone, without a log',
  kinds: ['request-vote', 'vote', 'append-entries', 'heartbeat'],
  beat: 'heartbeat',
  isRing: false,

  start({ self, robots, others, send, after, random }, { timing, disk, follow }) {
    const { beatMs, slotMs } = timing;
    let role: 'follower' | 'candidate' | 'leader' = 'follower';
    let votes = new Set<number>();
    /** The latest wait counts alone. */
    let waits = 0;

    const awaitLeader = (): void => {
      waits += 1;
      const wait = waits;
      after((2 * beatMs + slotMs) * (1 + random()), () => {
        if (wait === waits && role !== 'leader') begin();
      });
    };
    const begin = (): void => {
      role = 'candidate';
      disk.epoch += 1;
      disk.votedFor = self;
      votes = new Set([self]);
      send(others, ['request-vote', disk.epoch]);
      awaitLeader();
    };
    const lead = (): void => {
      role = 'leader';
      follow(self, disk.epoch);
      send(others, ['append-entries', disk.epoch]);
      beatLater(disk.epoch);
    };
    const beatLater = (term: number): void =>
      after(beatMs, () => {
        if (role !== 'leader' || term !== disk.epoch) return;
        send(others, ['heartbeat', term]);
        beatLater(term);
      });

    awaitLeader();
    return {
      begin,
      receive(from, message) {
        const [kind, term] = message;
        if (term > disk.epoch) {
          disk.epoch = term;
          disk.votedFor = null;
          if (role === 'leader') awaitLeader();
          role = 'follower';
        }
        if (kind === 'request-vote') {
          const isGranted = term === disk.epoch && (disk.votedFor ?? from) === from;
          if (isGranted) {
            disk.votedFor = from;
            awaitLeader();
          }
          send(from, ['vote', disk.epoch, isGranted]);
        } else if (term < disk.epoch) return;
        else if (kind !== 'vote') {
          role = 'follower';
          follow(from, term);
          awaitLeader();
        } else if (role === 'candidate' && message[2]) {
          votes.add(from);
          if (votes.size >= majority(robots)) lead();
        }
      },
    };
  },
};
