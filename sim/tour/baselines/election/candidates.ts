/** The table of compared election algorithms: the textbook ones and Roost's. */
import { sum } from '../../../../src/common/sum.ts';
import { MAX_ROBOTS, type MessageKind } from '../../../../src/protocol/index.ts';
import type { Crypto } from '../../../../src/wire/crypto.ts';
import { Tally } from '../../../run/tally.ts';
import { frameMsOn, MAX_BASELINE_ROBOTS } from '../frame.ts';
import type { AnyMessage, Network, Process } from '../network.ts';
import { Processes } from '../processes.ts';
import { roostSwarm } from '../roost-swarm.ts';
import { bully } from './bully.ts';
import { changRoberts } from './chang-roberts.ts';
import type {
  Disk,
  ElectionAlgorithm,
  ElectionContext,
  ElectionGroup,
  ElectionWorld,
  LeaderListener,
} from './election.ts';
import { itaiRodeh } from './itai-rodeh.ts';
import { raft } from './raft.ts';
import { ALIVE, Ring, TimeoutDetector } from './watch.ts';

export interface Candidate {
  readonly name: string;
  /** The largest supported group. */
  readonly maxRobots: number;
  readonly make: (world: ElectionWorld, listener: LeaderListener) => ElectionGroup;
}

export function textbook<Message extends AnyMessage>(
  algorithm: ElectionAlgorithm<Message>,
): Candidate {
  return {
    name: algorithm.name,
    maxRobots: MAX_BASELINE_ROBOTS,
    make: (world, listener) => textbookElection(algorithm, world, listener),
  };
}

export function candidates(crypto: Crypto): readonly Candidate[] {
  const textbooks = [textbook(bully), textbook(changRoberts), textbook(itaiRodeh), textbook(raft)];
  const make: Candidate['make'] = (world, listener) => roostElection(crypto, world, listener);
  return [...textbooks, { name: 'Roost', maxRobots: MAX_ROBOTS, make }];
}

const KINDS: readonly MessageKind[] = ['election', 'answer', 'claim', 'vote', 'coordinator'];

/** Roost's election as a compared group: real members, none of which requests a pad. */
function roostElection(
  crypto: Crypto,
  world: ElectionWorld,
  listener: LeaderListener,
): ElectionGroup {
  const { robots } = world;
  const { swarm, stations, copies } = roostSwarm(crypto, world, 'controller');
  const tally = new Tally(swarm);
  swarm.observers.push(tally, {
    onEvent({ index }, event) {
      if (event.event === 'leader' && index < robots) listener(index, event);
    },
  });
  swarm.startAll(0);
  return {
    ...stations,
    get traffic() {
      return { frames: copies * sum(KINDS.map((kind) => tally.frames.get(kind) ?? 0)) };
    },
  };
}

/** The timeout allows this many trips around the ring, since Itai-Rodeh may draw repeatedly. */
const ROUNDS = 10;

/** A group of robots that run a textbook election algorithm. */
function textbookElection(
  { kinds, beat, isRing, start }: ElectionAlgorithm,
  world: ElectionWorld,
  listener: LeaderListener,
): ElectionGroup {
  const { schedule, robots, radio, timing, order, acknowledged } = world;
  const frameMs = frameMsOn(radio);
  const answersMs = 2 * timing.slotMs + robots * frameMs;
  const timeoutMs = answersMs + ROUNDS * robots * frameMs;
  const disks = Array.from({ length: robots }, (): Disk => ({ epoch: 0, votedFor: null }));

  const process = (network: Network<AnyMessage>): Process<AnyMessage> => {
    const { self } = network;
    const context = (ring: Ring, watch: TimeoutDetector | null): ElectionContext => ({
      timing,
      answersMs,
      ring,
      disk: disks[self]!,
      follow(leader, epoch) {
        watch?.follow(leader);
        listener(self, { leader, epoch: epoch ?? null });
      },
    });
    if (beat !== null) return start(network, context(new Ring(self, order.ring, () => true), null));
    const watch = new TimeoutDetector({
      network,
      order,
      isRing,
      timing,
      timeoutMs,
      nowMs: () => schedule.nowMs,
      begin: () => election.begin(),
    });
    const election = start(network, context(watch.ring, watch));
    return {
      receive(from, message) {
        watch.receive(from, message);
        if (message[0] !== ALIVE) election.receive(from, message);
      },
    };
  };

  return new Processes({
    ...world,
    acknowledged: acknowledged && isRing,
    kinds: [...kinds, ALIVE],
    answered: isRing ? undefined : kinds,
    beat: beat ?? ALIVE,
    start: process,
  });
}
