/**
 * Raft's leader election. The first robot to time out requests votes in a new term. Each robot has
 * one vote per term, so there cannot be two majorities. Split votes are retried after a random
 * timeout.
 *
 * One request, the votes and the winner's first heartbeat make N broadcast frames. The number of
 * retries is unbounded.
 */
import { majority } from '../../../../src/protocol/index.ts';
import type { ElectionAlgorithm } from './election.ts';

type Message =
  | readonly ['request-vote', term: number]
  | readonly ['vote', term: number, isGranted: boolean]
  /** `append-entries` announces the leader. Later heartbeats do not count as election frames. */
  | readonly [kind: 'append-entries' | 'heartbeat', term: number];

export const raft: ElectionAlgorithm<Message> = {
  name: 'Raft',
  source:
    'Ongaro & Ousterhout, In search of an understandable consensus algorithm, USENIX ATC 2014, section 5.2: leader election only, without log replication',
  kinds: ['request-vote', 'vote', 'append-entries', 'heartbeat'],
  beat: 'heartbeat',
  isRing: false,

  start({ self, robots, others, send, after, random }, { timing, disk, follow }) {
    const { beatMs, slotMs } = timing;
    let role: 'follower' | 'candidate' | 'leader' = 'follower';
    let votes = new Set<number>();
    /** Numbers the timeouts, so that only the latest one fires. */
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
