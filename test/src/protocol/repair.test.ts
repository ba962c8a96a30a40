/** Forced roster changes and retired pads (docs/protocol.md, "Repair"). */

import { describe, expect, test } from 'vitest';
import type { RosterChange } from '../../../src/protocol/changes.ts';
import { historyName, proposalName } from '../../../src/protocol/history.ts';
import { rollCallMs } from '../../../src/protocol/roll-call.ts';
import { Cluster } from './cluster.ts';
import * as msg from './messages.ts';
import { Actor, DOCKED_MS, fence, LAN } from './stage.ts';

const PASSIVE = { guard: 'robots', timing: { ...LAN, dockedLeaseMs: DOCKED_MS } } as const;
const REMOVE: RosterChange = { do: 'remove', place: 2 };
const FENCE = fence(5000, 1);
const made = (change: RosterChange, version = 1) =>
  ({ kind: 'change', version, epoch: 1005, made: true, change }) as const;

function admits(acceptor: Actor, at = FENCE, robot = 1): boolean {
  const roster = acceptor.state.context.version;
  acceptor.hear(robot, msg.enter(at, 1, { roster }));
  return acceptor.state.pads[0]!.acceptor?.lease?.robot === robot;
}

test('a robot waits out a docked lease after a forced removal, even if it restarts', () => {
  const robot = Actor.ready(0, PASSIVE).hear(1, { ...made(REMOVE), forced: true });
  const restarted = new Actor(0, { ...PASSIVE, durable: robot.disk });
  for (const acceptor of [robot, restarted]) {
    expect(admits(acceptor.wait(DOCKED_MS - 1))).toBe(false);
    expect(admits(acceptor.wait(1000))).toBe(true);
  }
  expect(admits(Actor.ready(0, PASSIVE).hear(1, made(REMOVE)))).toBe(true);
});

test('a restart does not let reports end the quarantine of a repair, but a later one does', () => {
  const restart = ({ disk }: Actor): Actor => {
    const robot = new Actor(0, { ...PASSIVE, durable: disk });
    const answers = [{ to: 0, nonce: robot.state.join.nonce, boot: 0, otherDisk: false }];
    for (const peer of [1, 2])
      robot.hear(peer, { kind: 'welcome', answers, leases: { version: 1, pads: [] } });
    return robot;
  };
  const repaired = Actor.ready(0, PASSIVE).hear(1, { ...made(REMOVE), forced: true });
  const robot = restart(restart(repaired));
  expect(admits(robot.wait(DOCKED_MS - 1))).toBe(false);
  expect(admits(restart(robot.wait(1000)).wait(2 * LAN.leaseMs))).toBe(true);
});

test('a member follows a join only after its sender has named the same history', () => {
  const robot = Actor.ready(0, PASSIVE).hear(1, { ...made(REMOVE), forced: true });
  const change = made({ do: 'replace', place: 1, disk: 9 }, 2);
  const join = { ...change, epoch: 2 ** 16, forced: true } as const;
  expect(robot.hear(1, join).disk.changes).toHaveLength(1);
  const name = historyName(robot.disk.changes!);
  const joinEpoch = join.epoch;
  robot.hear(1, {
    kind: 'history',
    version: 1,
    name,
    joinEpoch,
    conflict: 'none',
    conflictAgoMs: 0,
    wants: 0,
  });
  expect(robot.hear(1, join).disk.changes).toHaveLength(2);
});

test('a new card waits out a docked lease that the old card may have granted', () => {
  const robot = new Actor(0, { ...PASSIVE, durable: { standing: 'outsider', disk: 9 } });
  robot.hear(1, made({ do: 'replace', place: 0, disk: 9 }));
  expect(admits(robot.wait(DOCKED_MS - 1))).toBe(false);
  expect(admits(robot.wait(1000))).toBe(true);
});

test('after a repair, only the robot that holds a lease can end it', () => {
  const pad = Actor.ready(3).hear(1, { ...made(REMOVE), forced: true });
  const exit = msg.exit(FENCE);
  expect(admits(pad)).toBe(true);
  expect(admits(pad.hear(0, exit), fence(5000, 2), 0)).toBe(false);
  expect(admits(pad.hear(1, exit), fence(5000, 3), 0)).toBe(true);
});

test('a robot that has heard no member leads once a repair makes it the only robot', () => {
  const robot = new Actor(0, { ...PASSIVE, robots: 2 }).want();
  expect(robot.wait(60_000).state.context.isDeaf).toBe(true);
  robot.step({ type: 'repair', change: { do: 'remove', place: 1 } });
  expect(robot.wait(60_000).member.isLeading).toBe(true);
});

test('a repair completes a pending change instead of replacing it', () => {
  const robot = Actor.ready(0, { durable: { agreed: { epoch: 1, change: REMOVE } } });
  robot.step({ type: 'repair', change: { do: 'remove', place: 1 } });
  expect(robot.wait(rollCallMs(robot.roster, LAN)).disk.changes).toMatchObject([
    { change: REMOVE, forced: true },
  ]);
});

test('the last robot leads and makes changes without the removed one', () => {
  const swarm = new Cluster({ robots: 2 }).wait(1000);
  swarm.away.add(1).add(2);
  swarm.actors[0]!.step({ type: 'repair', change: { do: 'remove', place: 1 } });
  swarm.wait(5000).actors[0]!.step({ type: 'change', change: { do: 'rank', place: 0, rank: 7 } });
  expect(swarm.wait(1000).versions[0]).toBe(2);
});

test('a member records a new disk whose HELLO was overtaken by another frame', () => {
  const hello = (disk: number) => ({ kind: 'hello', nonce: disk, disk, offPad: false }) as const;
  const robot = Actor.ready(0).hear(1, hello(7), 2);
  robot.hear(1, { kind: 'have', version: 0, agreed: 0 }, 3).hear(1, hello(8), 3);
  expect(robot.disk.peers[1]?.bootDisk).toBe(8);
});

test('a retired pad is avoided and admits no robot until it returns', () => {
  const retire = made({ do: 'remove', place: 3 });
  expect(Actor.ready(0).hear(1, retire).member.isTurnedAway(0)).toBe(true);
  const pad = Actor.ready(3).hear(1, retire);
  expect(admits(pad)).toBe(false);
  expect(admits(pad.hear(1, made({ do: 'replace', place: 3, disk: 0 }, 2)))).toBe(true);
});

describe('when two sides of a fork use the same version and epoch', () => {
  const RANK: RosterChange = { do: 'rank', place: 0, rank: 7 };
  const proposal = (change: RosterChange) => ({ ...made(change, 2), epoch: 1006, made: false });
  const conflict = (joinEpoch: number) =>
    ({
      kind: 'history',
      version: 1,
      name: 1,
      joinEpoch,
      conflict: 'none',
      conflictAgoMs: 0,
      wants: 0,
    }) as const;
  const repaired = (): Actor =>
    Actor.ready(0, { timing: PASSIVE.timing }).hear(1, { ...made(REMOVE), forced: true });
  const agreementsOf = (robot: Actor): number[] =>
    robot.messages('have').map(({ agreed, proposal }) => proposal ?? agreed);

  const nameOf = (robot: Actor, epoch: number): number =>
    proposalName(robot.disk.changes!, { epoch, change: RANK });

  function withAgreement(): Actor {
    const robot = repaired().hear(1, proposal(RANK));
    expect(agreementsOf(robot)).toContain(nameOf(robot, 1006));
    return robot;
  }

  test.each([0, 2 ** 16])(
    'a leader counts no agreement during a conflict (join epoch %d)',
    (joinEpoch) => {
      const leader = repaired();
      leader.wait(2000);
      const { epoch } = leader.disk;
      const have = {
        kind: 'have',
        version: 1,
        agreed: 0,
        proposal: nameOf(leader, epoch),
      } as const;
      leader.hear(1, { kind: 'vote', epoch, candidate: 0, pads: [] }).hear(1, have);
      leader.step({ type: 'change', change: RANK });
      expect(leader.disk.agreed).toEqual({ epoch, change: RANK });
      expect(leader.hear(1, conflict(joinEpoch)).hear(1, have).disk.changes).toHaveLength(1);
      leader.wait(DOCKED_MS).wait(DOCKED_MS / 2);
      expect(leader.hear(1, have).disk.changes).toHaveLength(2);
    },
  );

  test.each([
    ['its own proposal', REMOVE, RANK, 2],
    ['another proposal', REMOVE, { ...RANK, rank: 8 }, 1],
    ['the same proposal after another history', { ...RANK, rank: 9 }, RANK, 1],
  ])(
    'a leader that has missed every HISTORY recognizes an agreement to %s',
    (_, repair, change, version) => {
      const leader = repaired().wait(2000);
      const { epoch } = leader.disk;
      leader.hear(1, { kind: 'vote', epoch, candidate: 0, pads: [] }, 2);
      leader.hear(1, { kind: 'have', version: 1, agreed: 0 }, 2);
      leader.step({ type: 'change', change: RANK });
      const peer = Actor.ready(1).hear(2, { ...made(repair), forced: true });
      const answers = peer.hear(0, { ...proposal(change), epoch }).messages('have');
      expect(peer.disk.agreed).toEqual({ epoch, change });
      for (const have of answers) leader.hear(1, have, 2);
      expect(leader.disk.changes).toHaveLength(version);
    },
  );

  test('a robot does not report its agreement when it asks for changes', () => {
    const robot = withAgreement().hear(1, { kind: 'have', version: 5, agreed: 0 });
    expect(agreementsOf(robot)).toEqual([0]);
  });

  test('a robot confirms only the proposal that it has stored', () => {
    const robot = withAgreement();
    expect(agreementsOf(robot.hear(2, proposal({ ...RANK, rank: 8 })))).toEqual([]);
    expect(agreementsOf(robot.hear(1, proposal(RANK)))).toEqual([nameOf(robot, 1006)]);
  });

  test('a robot agrees to nothing while it copies a prevailing history', () => {
    const robot = repaired().hear(1, conflict(2 ** 16));
    expect(robot.hear(1, proposal(RANK)).disk.agreed).toBeUndefined();
  });

  test("the other side's heartbeat does not cancel an agreement", () => {
    const robot = withAgreement().hear(1, conflict(0));
    const roster = { version: 1, agreed: 0 };
    robot.hear(1, { kind: 'beat', epoch: 1007, idle: true, pads: [], roster });
    expect(robot.disk.agreed?.change).toEqual(RANK);
  });
});
