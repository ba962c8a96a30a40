/** Admission with the guard `hub`: its quorums, and robots that know nothing of earlier leases. */

import { describe, expect, it } from 'vitest';
import { type Enter, freshDurable } from '../../../src/protocol/index.ts';
import { HubSwarm, K, R1, R2, R3 } from './hub-swarm.ts';
import * as msg from './messages.ts';
import { fence } from './stage.ts';

/** Long enough for a new leader or for the hub's own token, and shorter than a docked lease. */
const SOON_MS = K / 2;

describe('a robot is admitted', () => {
  it.each([2, 3])('by the hub and itself, with the others of %i robots off', (robots) => {
    const swarm = new HubSwarm({ robots }).stop(...[R2, R3].slice(0, robots - 1));
    expect(swarm.admits(R1, SOON_MS)).toBe(true);
  });

  it.each([1, 2, 3])('by all %i robots, with the hub off', (robots) => {
    const swarm = new HubSwarm({ robots });
    expect(swarm.stop(swarm.hub).admits(R1, SOON_MS)).toBe(true);
  });
});

describe('no robot is admitted', () => {
  it('by all robots but one', () => {
    const swarm = new HubSwarm({ robots: 3 });
    expect(swarm.stop(swarm.hub, R2).admits(R1, 2 * K)).toBe(false);
    expect(swarm.sent(R3, 'admit')).not.toEqual([]);
  });

  it('by the hub alone', () => {
    const swarm = new HubSwarm({ robots: 2, visitors: 1 });
    const visitor = swarm.hub + 1;
    expect(swarm.stop(R1, R2).admits(visitor, 2 * K)).toBe(false);
    expect(swarm.sent(swarm.hub, 'admit')).not.toEqual([]);
  });

  it('by all robots if one of them has no mandate', () => {
    const swarm = new HubSwarm({ robots: 2, guard: 'controller' });
    swarm.loses = ({ message }, to) => message.kind === 'mandate' && to === R2;
    for (const member of [R1, R2, swarm.hub]) swarm.start(member, { guard: 'hub' });
    swarm.wait(10_000).stop(swarm.hub);
    expect(swarm.admits(R1, K)).toBe(false);
    const flags = (robot: number) =>
      new Set(swarm.sent(robot, 'admit').map(({ message }) => message.needsController));
    expect([flags(R1), flags(R2)]).toEqual([new Set([undefined]), new Set([true])]);
  });
});

describe('ENTER', () => {
  const enter = (roster?: number): Enter =>
    msg.enter(fence(50, 1), 1, { ...(roster !== undefined && { roster }) });

  /** The answers of the hub and of r2. */
  function answers(swarm: HubSwarm, from: number, message: Enter): string[] {
    return [swarm.hub, R2].flatMap((acceptor) => {
      swarm.forget().hear(acceptor, from, message);
      const refusals = swarm.sent(acceptor, 'refuse').map((frame) => frame.message.reason);
      const asked = refusals.filter((reason) => reason === 'roster');
      return [...swarm.sent(acceptor, 'admit').map(() => 'admit'), ...asked];
    });
  }

  it('carries the roster version plus one', () => {
    const swarm = new HubSwarm({ robots: 3 }).dock(R1).leave(R1);
    swarm.step(R3, { type: 'change', change: { do: 'remove', place: R2 } }).wait(5000);
    const marks = swarm.dock(R1).sent(R1, 'enter');
    expect([marks[0]!.message.roster, marks.at(-1)!.message.roster]).toEqual([1, 2]);
  });

  it.each([
    ['of this version is admitted', 1, 'admit'],
    ['of another version is refused', 2, 'roster'],
  ])('%s by every acceptor', (_, mark, answer) => {
    expect(answers(new HubSwarm({ robots: 2 }), R1, enter(mark))).toEqual([answer, answer]);
  });

  it('without a version is admitted from a robot of the roster after one docked lease', () => {
    const swarm = new HubSwarm({ robots: 2 }).start(R1, { guard: 'controller' }).wait(5000);
    expect(swarm.want(R1).admissionMs(R1, 2 * K)).toBeGreaterThan(K);
  });

  it('without a version is refused from a visitor, without which the robots can admit', () => {
    const swarm = new HubSwarm({ robots: 2, visitors: 1 });
    expect(answers(swarm, swarm.hub + 1, enter())).toEqual(['roster', 'roster']);
  });

  it('without a version is refused from a visitor, however long it waits', () => {
    const swarm = new HubSwarm({ robots: 2, visitors: 1 });
    const visitor = swarm.hub + 1;
    swarm.start(visitor, { guard: 'controller' }).wait(1000).island = [R1, R2];
    swarm
      .dock(R1)
      .want(visitor)
      .wait(3 * K);
    expect(swarm.sent(visitor, 'enter')).not.toEqual([]);
    expect(swarm.admitted).toEqual([R1]);
  });

  it('without a version is refused from a visitor after a recall, which ends no lease', () => {
    const swarm = new HubSwarm({ robots: 2, visitors: 1 });
    const { hub } = swarm;
    const visitor = hub + 1;
    swarm.start(visitor, { guard: 'controller' }).wait(1000).island = [hub];
    swarm.dock(R1).island = [R1];
    swarm.want(visitor).wait(100).step(hub, { type: 'service', pad: 0, service: 'draining' });
    swarm.wait(SOON_MS);
    expect(swarm.sent(R2, 'recall')).not.toEqual([]);
    expect(swarm.sent(visitor, 'enter')).not.toEqual([]);
    expect(swarm.admitted).toEqual([R1]);
  });
});

/** All robots have admitted r1 while the hub was out of range. Now r1 is. */
function withUnknownOccupant(): HubSwarm {
  const swarm = new HubSwarm({ robots: 2 });
  swarm.island = [swarm.hub];
  swarm.dock(R1).island = [R1];
  return swarm;
}

describe('a robot with a new disk', () => {
  it('waits out a docked lease, and then admits together with the hub', () => {
    const swarm = withUnknownOccupant().start(R2, { disk: freshDurable(7) });
    const waitedMs = swarm.want(R2).admissionMs(R2, 2 * K);
    expect(waitedMs).toBeGreaterThanOrEqual(K);
    expect(swarm.admitted).toEqual([R2]);
  });

  it('does not admit without the hub, although it has heard the mandate', () => {
    const swarm = new HubSwarm({ robots: 3 }).start(R2, { disk: freshDurable(7) });
    expect(swarm.wait(2 * K).sent(swarm.hub, 'mandate')).not.toEqual([]);
    expect(swarm.stop(swarm.hub).admits(R1, K)).toBe(false);
    expect(swarm.sent(R2, 'admit').at(-1)!.message.needsController).toBe(true);
  });
});

it('a robot that learns that its disk is a backup stops using the mandate on it', () => {
  const swarm = new HubSwarm({ robots: 3 });
  const backup = swarm.disks[R2]!;
  swarm
    .start(R2)
    .wait(5000)
    .start(R2)
    .wait(5000)
    .start(R2, { disk: backup })
    .wait(2 * K);
  expect(swarm.stop(swarm.hub).admits(R1, K)).toBe(false);
  expect(swarm.sent(R2, 'admit').at(-1)!.message.needsController).toBe(true);
});

describe('a robot whose line is deleted', () => {
  it('is not admitted by a hub with a new disk, although both have missed its removal', () => {
    const swarm = new HubSwarm({ robots: 3 }).stop(R2);
    swarm.step(R3, { type: 'change', change: { do: 'remove', place: R2 } }).wait(10_000);
    swarm.stop(swarm.hub).dock(R1).island = [R1, R3];
    swarm.start(swarm.hub, { disk: freshDurable(7), unlisted: R2 }).start(R2);
    expect(swarm.admits(R2, 3 * K)).toBe(false);
    expect(swarm.sent(R2, 'enter')).not.toEqual([]);
    expect(swarm.admitted).toEqual([R1]);
  });

  it('keeps its lease, and is served again once it has been removed and added', () => {
    const swarm = new HubSwarm({ robots: 3 }).dock(R2).stop(R1);
    swarm.start(swarm.hub, { unlisted: R2 }).wait(2 * K);
    expect(swarm.admitted).toEqual([R2]);
    swarm.leave(R2).start(R1).wait(5000);
    const added = { do: 'add', place: R2, id: 'r2', rank: 2, disk: swarm.disks[R2]!.disk } as const;
    for (const change of [{ do: 'remove', place: R2 } as const, added])
      swarm.step(R3, { type: 'change', change }).wait(2 * K);
    expect(swarm.stop(R1, R3).admits(R2, 2 * K)).toBe(true);
  });
});

describe('an added robot', () => {
  function withAddedRobot(swarm: HubSwarm): number {
    const added = swarm.hub + 1;
    swarm.start(added, { disk: freshDurable(7) }).wait(1000);
    const change = { do: 'add', place: added, id: 'r9', rank: 0, disk: 7 } as const;
    swarm.step(R2, { type: 'change', change }).wait(100);
    expect(swarm.member(added).facts.votes).toBe(true);
    return added;
  }

  it('waits out a docked lease that the earlier robots have granted without the hub', () => {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.loses = ({ from }, to) => from === R1 && to > R2;
    swarm.stop(swarm.hub).dock(R1).start(swarm.hub).wait(3000);
    const added = withAddedRobot(swarm);
    swarm.island = [R1, R2];
    expect(swarm.want(added).admissionMs(added, 2 * K)).toBeGreaterThanOrEqual(K - 100);
    expect(swarm.admitted).toEqual([added]);
  });

  it('waits that long even after a restart at which all robots report no lease', () => {
    const swarm = new HubSwarm({ robots: 2 });
    const added = withAddedRobot(swarm);
    swarm.start(added).wait(1000).island = [R1, R2];
    expect(swarm.want(added).admissionMs(added, 2 * K)).toBeGreaterThanOrEqual(K - 1100);
  });

  it('learns of its addition only from a disk', () => {
    const swarm = new HubSwarm({ robots: 2 });
    withAddedRobot(swarm);
    const announcements = swarm.outputs.flatMap((output) =>
      output.do === 'send' && output.message.kind === 'change' && output.message.made
        ? [output.durable]
        : [],
    );
    expect(new Set(announcements)).toEqual(new Set([true]));
  });
});
