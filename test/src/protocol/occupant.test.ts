/**
 * An operator's commands for a passive pad go to the leader, which may have granted no lease to the
 * docked robot: a roster change has voided that robot's token, or the leader came later.
 */
import { describe, expect, it } from 'vitest';
import type { MemberInput } from '../../../src/protocol/step.ts';
import { Cluster } from './cluster.ts';
import { LAN } from './stage.ts';

const timing = { ...LAN, dockedLeaseMs: 180_000 };
const [R1, R2, R3, R4] = [0, 1, 2, 4];

const want = (swarm: Cluster, robot: number) => swarm.actors[robot]!.want();

function withR1Docked(away: readonly number[] = []): Cluster {
  const swarm = new Cluster({ guard: 'robots', timing }).wait(1000);
  for (const robot of away) swarm.away.add(robot);
  want(swarm, R1);
  swarm.wait(5000).actors[R1]!.step({ type: 'docked', pad: 0 });
  swarm.wait(500).away.clear();
  return swarm;
}

const NEW_DISK = { disk: 77, standing: 'joining', peers: {}, acceptors: {} } as const;

function withNewLeader(): Cluster {
  const swarm = withR1Docked();
  swarm.enter(R4, NEW_DISK);
  swarm.wait(500).change({ do: 'add', place: R4, id: 'r4', rank: 4, disk: 77 });
  expect(swarm.wait(12_000).leader.self).toBe(R4);
  return swarm;
}

const SWARMS: Record<string, () => Cluster> = {
  'a new robot leads': withNewLeader,
  'a new robot leads, and another robot waits'() {
    const swarm = withNewLeader();
    want(swarm, R2);
    return swarm.wait(3000);
  },
  'the leader has a new disk'() {
    const swarm = withR1Docked();
    swarm.enter(R3, NEW_DISK);
    return swarm.wait(5000).change({ do: 'replace', place: R3, disk: 77 }).wait(8000);
  },
  'a robot was removed': () => withR1Docked().change({ do: 'remove', place: R2 }).wait(1000),
  'a robot was reranked': () =>
    withR1Docked().change({ do: 'rank', place: R2, rank: 9 }).wait(8000),
};

const HOLD: MemberInput = { type: 'service', pad: 0, service: 'held' };
const isSentAway = (swarm: Cluster) => swarm.actors[R1]!.pad().entry!.revoked;

describe.each(Object.keys(SWARMS))('when %s', (name) => {
  it.each<[string, MemberInput]>([
    ['hold', HOLD],
    ['release', { type: 'release', pad: 0 }],
  ])('%s sends the docked robot away', (_, command) => {
    const swarm = SWARMS[name]!();
    swarm.leader.step(command);
    expect(isSentAway(swarm.wait(500))).toBe(true);
  });

  it('a draining pad goes on hold only after the docked robot has left', () => {
    const swarm = SWARMS[name]!();
    swarm.leader.step({ type: 'service', pad: 0, service: 'draining' });
    expect(swarm.wait(5000).leader.state.pads[0]!.service).toBe('draining');
    for (const robot of [swarm.actors[R1]!, swarm.actors[R2]!]) {
      if (robot.pad().entry) robot.step({ type: 'leave', pad: 0 });
      swarm.wait(5000);
    }
    expect(swarm.leader.state.pads[0]!.service).toBe('held');
  });
});

it('a leader that has not heard the docked robot yet enforces a hold at its next renewal', () => {
  const swarm = withR1Docked([R3]).wait(8000);
  expect(swarm.leader.state.pads[0]!.acceptor!.occupant).toBeNull();
  swarm.leader.step(HOLD);
  expect(isSentAway(swarm.wait(10_000))).toBe(true);
});
