/**
 * Roster changes in a running swarm (docs/protocol.md, "Membership changes"). The roster is r1..r5
 * by rank, p1, then r6 and so on.
 */

import { describe, expect, it } from 'vitest';
import type { RosterChange } from '../../../src/protocol/changes.ts';
import { robotMembers } from '../../../src/protocol/roster.ts';
import { Cluster } from './cluster.ts';
import * as msg from './messages.ts';
import { Actor, fence, settled } from './stage.ts';

const FIVE = { robots: 5 };
const ADD: RosterChange = { do: 'add', place: 6, id: 'r6', rank: 6, disk: 77 };
const REMOVE: RosterChange = { do: 'remove', place: 1 };

const members = (actor: Actor) => robotMembers(actor.state.context.roster);

describe('a change of the roster', () => {
  it('is committed by the leader, and reaches every member', () => {
    const company = new Cluster(FIVE).wait(1000).change(REMOVE).wait(500);
    expect(company.versions).toEqual([1, 1, 1, 1, 1, 1]);
    expect(members(company.actors[2]!)).toEqual([0, 2, 3, 4]);
    expect(company.actors[2]!.disk).toMatchObject({ changes: [{ change: REMOVE }] });
  });

  it('keeps the request of a robot that is removed while it enters, and then added again', () => {
    const r1 = Actor.ready(0, { robots: 2 }).want();
    r1.hear(1, msg.token(fence(1, 1), { toBoot: r1.disk.boot, lastServed: [0, 0] }));
    expect(r1.pad().entry).not.toBeNull();
    const changes: RosterChange[] = [
      { do: 'remove', place: 0 },
      { do: 'add', place: 0, id: 'r1', rank: 1, disk: r1.disk.disk },
    ];
    for (const [at, change] of changes.entries())
      r1.hear(1, { kind: 'change', version: at + 1, epoch: 1, made: true, change });
    r1.take();
    expect(r1.wait(1000).messages('request')).not.toEqual([]);
  });

  it('can be made only by the leader', () => {
    const company = new Cluster(FIVE).wait(1000);
    expect(company.leader.self).toBe(4);
    company.actors[0]!.step({ type: 'change', change: REMOVE });
    expect(company.wait(1000).versions).toEqual([0, 0, 0, 0, 0, 0]);
  });

  it.each([
    [false, 1],
    [true, 0],
  ])('waits for a docked lease on a pad that the file no longer lists: %s', (isDocked, version) => {
    const company = new Cluster({ robots: 3 });
    const docked = isDocked ? { robot: 0, boot: 1, fence: fence(1, 1), savedInBoot: 1 } : undefined;
    const acceptors = { 1: { ceiling: fence(1, 64), leaseMs: 9000, floorEpoch: 0, docked } };
    for (const robot of [0, 1]) company.enter(robot, { disk: 100 + robot, acceptors });
    company.wait(1000).change({ do: 'rank', place: 2, rank: 9 }).wait(1000);
    expect(company.versions[2]).toBe(version);
  });

  it('cannot start while another is in progress', () => {
    const company = new Cluster(FIVE).wait(1000);
    const { leader } = company;
    company.change(REMOVE);
    expect(leader.member.validateChange(ADD)).toMatchInlineSnapshot(
      `"another change is under way; wait for it to finish"`,
    );
    company.change(ADD).wait(1000);
    expect(members(leader)).toEqual([0, 2, 3, 4]);
  });

  it('needs a majority of the robots, and is made as soon as there is one', () => {
    const company = new Cluster(FIVE).wait(1000);
    for (const robot of [0, 1, 2]) company.away.add(robot);
    company.change(REMOVE).wait(3000);
    expect(company.versions).toEqual([0, 0, 0, 0, 0, 0]);
    company.away.delete(2);
    expect(company.wait(3000).versions.slice(2, 5)).toEqual([1, 1, 1]);
  });

  it('also needs a majority of the new roster', () => {
    const company = new Cluster({ robots: 3 }).wait(1000);
    // Two of three agree, and that is not enough for four, of which the new one says nothing.
    company.away.add(0);
    company.change({ ...ADD, place: 4, id: 'r4' });
    expect(company.wait(2000).versions).toEqual([0, 0, 0, 0]);
    company.away.clear();
    expect(company.wait(2000).versions).toEqual([1, 1, 1, 1]);
  });

  it('is completed by the next leader if its proposer goes offline', () => {
    const company = new Cluster(FIVE).wait(1000).change(REMOVE).wait(10);
    company.away.add(4);
    company.wait(4000);
    expect(company.leader.self).not.toBe(1);
    expect(company.versions.slice(0, 4)).toEqual([1, 1, 1, 1]);
    company.away.clear();
    expect(company.wait(4000).versions).toEqual([1, 1, 1, 1, 1, 1]);
  });

  it('is sent to the added robot by the next candidate, which needs its vote (L1)', () => {
    // r1 is gone, and r3 is cut off while it adds r4: of four robots three must vote, and r2 and r3 are two.
    const company = new Cluster({ robots: 3 }).wait(1000);
    const newcomer = company.enter(4, { disk: 77, standing: 'joining', peers: {} });
    company.wait(1000).away.add(4).add(0);
    company.change({ do: 'add', place: 4, id: 'r4', rank: 4, disk: 77 }).wait(20);
    expect(company.versions).toEqual([0, 0, 0, 0, 0]);
    company.away.add(2);
    company.wait(3000).away.delete(2);
    company.wait(3000).away.delete(4);
    company.wait(8000);
    expect(newcomer.state.context.votes).toBe(true);
    expect(company.versions).toEqual([0, 1, 1, 1, 1]);
  });

  it('is sent in order to members that were offline', () => {
    const company = new Cluster(FIVE).wait(1000);
    company.away.add(0);
    company.change(REMOVE).wait(1000).change({ do: 'rank', place: 2, rank: 9 }).wait(1000);
    expect(company.versions).toEqual([0, 2, 2, 2, 2, 2]);
    company.away.clear();
    expect(company.wait(2000).versions).toEqual([2, 2, 2, 2, 2, 2]);
    expect(company.wait(4000).leader.self).toBe(2);
  });
});

describe('a robot that is added', () => {
  it('votes and leads like all others, also after a restart', () => {
    const company = new Cluster(FIVE).wait(1000);
    const newcomer = company.enter(6, { disk: 77, standing: 'joining', peers: {} });
    company.change(ADD).wait(1000);
    expect(newcomer.disk.standing).toBe('member');
    expect(company.wait(6000).leader).toBe(newcomer);
    const again = company.enter(6, newcomer.disk);
    expect(again.state.context.votes).toBe(true);
    expect(members(again)).toEqual([0, 1, 2, 3, 4, 6]);
  });

  it('does not vote with a disk other than the one that it was added with (S5)', () => {
    const company = new Cluster(FIVE).wait(1000).change(ADD).wait(1000);
    const impostor = company.enter(6, { disk: 78, standing: 'joining', peers: {} });
    company.wait(3000);
    expect(impostor.disk.standing).toBe('outsider');
    company.change({ do: 'replace', place: 6, disk: 78 }).wait(1000);
    expect(impostor.disk.standing).toBe('member');
  });
});

describe('a candidate', () => {
  const claim = { kind: 'claim', epoch: 9 } as const;
  const changes = [{ epoch: 3, change: REMOVE }];

  it('that has missed a change is sent the change instead of a vote', () => {
    const robot = Actor.ready(0, { ...FIVE, durable: { changes, epoch: 3 } }).hear(4, claim);
    expect(robot.messages('vote')).toEqual([]);
    expect(robot.wait(500).messages('change')).toMatchObject([{ version: 1, made: true }]);
    robot.hear(4, { ...claim, roster: { version: 1, agreed: 0 } });
    expect(robot.messages('vote')).toHaveLength(1);
  });

  it('gets no vote if it is unaware of a change that the voter has agreed to', () => {
    const agreed = { epoch: 3, change: REMOVE };
    const robot = Actor.ready(0, { ...FIVE, durable: { agreed, epoch: 3 } }).hear(4, claim);
    const said = robot.outputs.flatMap((output) => (output.do === 'send' ? [output.message] : []));
    expect(said).toMatchObject([{ kind: 'change', version: 1, epoch: 3, made: false }]);
    robot.hear(4, { ...claim, roster: { version: 0, agreed: 3 } });
    expect(robot.messages('vote')).toHaveLength(1);
  });

  it('needs the votes of two majorities while a change is under way', () => {
    // Of r1 and r2 both, and of two among r1, r2 and r3.
    const agreed = { epoch: 3, change: { ...ADD, place: 3, id: 'r3' } };
    const vote = { kind: 'vote', epoch: 4, candidate: 1, pads: [] } as const;
    const robot = Actor.ready(1, { robots: 2, durable: { agreed, epoch: 3 } });
    robot.missLeader();
    expect(robot.hear(3, vote).state.election.phase).toBe('claiming');
    expect(robot.hear(0, vote).state.election.phase).toBe('leading');
  });

  it('exceeds the epoch of a robot that is being added, but not that of another non-member', () => {
    const agreed = { epoch: 3, change: { ...ADD, place: 2, id: 'r2' } };
    const robot = Actor.ready(0, { robots: 1, durable: { agreed, epoch: 3 } });
    robot.hear(2, { kind: 'answer', epoch: 1003 }).hear(3, { kind: 'answer', epoch: 5000 });
    const epochs = robot.missLeader().messages('claim');
    expect(epochs.map(({ epoch }) => epoch)).toContain(1004);
  });
});

describe('a pad that robots guard', () => {
  const PASSIVE = { robots: 5, guard: 'robots' } as const;
  const changes = [{ epoch: 3, change: REMOVE }];

  it('admits nobody who counts other robots than its acceptors do (S1)', () => {
    const acceptor = Actor.ready(0, { ...PASSIVE, durable: { changes, epoch: 3 } });
    acceptor.hear(2, msg.enter(fence(5, 1)));
    expect(acceptor.messages('refuse')).toMatchObject([{ reason: 'roster' }]);
    acceptor.hear(2, msg.enter(fence(5, 2), 1, { roster: 1 }));
    expect(acceptor.messages('admit')).toHaveLength(1);
  });

  it('accepts no token from before the change (S4)', () => {
    const acceptor = Actor.ready(0, { ...PASSIVE, durable: { changes, epoch: 3 } });
    acceptor.hear(2, msg.enter(fence(3, 900), 1, { roster: 1 }));
    expect(acceptor.messages('refuse')).toMatchObject([{ reason: 'stale', highest: fence(4, 0) }]);
  });

  it('delays the next change until leases from before the last one have expired', () => {
    const company = new Cluster(PASSIVE).wait(1000).change(REMOVE).wait(1000);
    company.change({ do: 'rank', place: 2, rank: 9 }).wait(500);
    expect(company.versions[0]).toBe(1);
    expect(company.wait(3000).versions[0]).toBe(2);
  });
});

it('a removed robot stops leading, and requests no pad', () => {
  const company = new Cluster(FIVE).wait(1000).change({ do: 'remove', place: 4 }).wait(100);
  const gone = company.actors[4]!;
  gone.step({ type: 'want', pad: 0, urgency: 3 });
  expect(gone.messages('request')).toEqual([]);
  expect(company.wait(3000).leader.self).toBe(3);
  expect(settled(gone.roster).changes).toBeUndefined();
});
