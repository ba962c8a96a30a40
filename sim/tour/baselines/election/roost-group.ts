/** Roost's election as a compared group: real members, none of which requests a pad. */

import type { MessageKind } from '../../../../src/protocol/index.ts';
import type { Crypto } from '../../../../src/wire/crypto.ts';
import { Tally } from '../../../run/tally.ts';
import type { Host } from '../../../world/host.ts';
import { roostSwarm } from '../roost-swarm.ts';
import type { ElectionGroup, ElectionWorld, LeaderListener } from './group.ts';

const KINDS: readonly MessageKind[] = ['election', 'answer', 'claim', 'vote', 'coordinator'];

export function roostElection(
  crypto: Crypto,
  world: ElectionWorld,
  listener: LeaderListener,
): ElectionGroup {
  const { robots } = world;
  const { swarm, copies } = roostSwarm(crypto, world, 'controller');
  const tally = new Tally(swarm);
  swarm.observers.push(tally, {
    onEvent({ index }, event) {
      if (event.event === 'leader' && index < robots) listener(index, event);
    },
  });
  swarm.startAll(0);
  const host = (robot: number): Host => swarm.hosts[robot]!;
  return {
    air: swarm.air,
    get frames() {
      const sent = KINDS.map((kind) => tally.frames.get(kind) ?? 0);
      return copies * sent.reduce((sum, count) => sum + count);
    },
    crash: (robot) => host(robot).crash('compared', false),
    start: (robot) => host(robot).start(),
    freeze: (robot) => host(robot).freeze(),
    thaw: (robot) => host(robot).thaw(),
  };
}
