/** A robot's last docking refutes reports of its earlier visits, with every guard. */
import { describe, expect, it } from 'vitest';
import { type Fence, GUARD_NAMES } from '../../../src/protocol/index.ts';
import { HubSwarm, K, R1, R2, R3 } from './hub-swarm.ts';
import { fence } from './stage.ts';

describe.each(GUARD_NAMES)('with the guard %s,', (guard) => {
  /** r1 has docked once in each of its boots, and has left. */
  function afterVisits(boots: number) {
    const swarm = new HubSwarm({ robots: 3, guard });
    const visits: { boot: number; fence: Fence }[] = [];
    for (let visit = 0; visit < boots; visit += 1) {
      const { boot, message } = swarm.start(R1).wait(5000).dock(R1).sent(R1, 'enter').at(-1)!;
      visits.push({ boot, fence: message.fence });
      swarm.leave(R1);
    }
    return { swarm: swarm.stop(R1).wait(5000), first: visits[0]!, last: visits.at(-1)! };
  }

  /** Whether the pad admits r2 after r3 has reported this visit of r1 to the others as open. */
  function admitsAfter(swarm: HubSwarm, visit: { boot: number; fence: Fence }): boolean {
    for (const to of guard === 'robots' ? [R2] : [R2, swarm.hub])
      swarm.hear(to, R3, { kind: 'docking', pad: 0, robot: R1, ...visit, hasLeft: false });
    return swarm.wait(1000).admits(R2, K);
  }

  it.each([2, 12])('a report of an old visit, %i boots ago, closes no pad', (boots) => {
    const { swarm, first } = afterVisits(boots);
    expect(admitsAfter(swarm, first)).toBe(true);
  });

  it('a report of an old visit closes no pad after a restart of the acceptors', () => {
    const { swarm, first } = afterVisits(12);
    for (const member of guard === 'robots' ? [R2, R3] : [R2, R3, swarm.hub]) swarm.start(member);
    expect(admitsAfter(swarm.wait(5000), first)).toBe(true);
  });

  it('a report of an old visit without a lease closes no pad', () => {
    const { swarm, first } = afterVisits(2);
    expect(admitsAfter(swarm, { boot: first.boot, fence: fence(0, 1) })).toBe(true);
  });

  it.each([
    ['under a later fence', 0, 1],
    ['in a later boot, under an earlier fence', 1, -1],
  ])('a report of a newer visit, %s, closes the pad', (_, boots, counters) => {
    const { swarm, last } = afterVisits(2);
    const { epoch, counter } = last.fence;
    const visit = { boot: last.boot + boots, fence: fence(epoch, counter + counters) };
    expect(admitsAfter(swarm, visit)).toBe(false);
  });

  it('a report of a newer visit without a lease, in the same boot, closes the pad', () => {
    const { swarm, last } = afterVisits(2);
    expect(admitsAfter(swarm, { boot: last.boot, fence: fence(0, 1) })).toBe(false);
  });
});
