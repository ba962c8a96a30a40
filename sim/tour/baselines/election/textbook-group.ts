/** A group of robots that run a textbook election algorithm. */
import { frameMsOn } from '../frame.ts';
import type { AnyMessage, Network, Process } from '../network.ts';
import { Processes } from '../processes.ts';
import type { Disk, ElectionAlgorithm, ElectionContext } from './election.ts';
import type { ElectionGroup, ElectionWorld, LeaderListener } from './group.ts';
import { Ring } from './ring.ts';
import { ALIVE, TimeoutDetector } from './watch.ts';

/** The timeout allows this many trips around the ring, since Itai-Rodeh may draw repeatedly. */
const ROUNDS = 10;

export function textbookElection(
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

  const processes = new Processes({
    ...world,
    acknowledged: acknowledged && isRing,
    kinds: [...kinds, ALIVE],
    answered: isRing ? undefined : kinds,
    beat: beat ?? ALIVE,
    start: process,
  });
  return {
    air: processes.air,
    get frames() {
      return processes.traffic.frames;
    },
    crash: (robot) => processes.crash(robot),
    start: (robot) => processes.start(robot),
    freeze: (robot) => processes.freeze(robot),
    thaw: (robot) => processes.thaw(robot),
  };
}
