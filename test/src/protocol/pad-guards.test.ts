/** Who accepts for each guard, and which groups suffice. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  canAdmit,
  GUARD_NAMES,
  type GuardName,
  isAcceptor,
  memberId,
  memberOf,
  type Roster,
  rosterAfter,
  smallestQuorum,
} from '../../../src/protocol/index.ts';
import { rosterOf } from './stage.ts';

/** Robots r1 and so on, the pad p1, and the visitor v1. */
function zone(guard: GuardName, robots: number): Roster {
  return { ...rosterOf({ robots, visitors: 1 }), pads: [{ id: 'p1', guard }] };
}

function admits(roster: Roster, names: string, needsController = false): boolean {
  const group = new Set(names.split(' ').map((name) => memberOf(roster, name)));
  return canAdmit(roster, 0, group, needsController);
}

describe('the groups that admit', () => {
  it.each([
    ['hub', 1, 'p1', false],
    ['hub', 1, 'r1', true],
    ['hub', 2, 'p1', false],
    ['hub', 2, 'r1', false],
    ['hub', 2, 'p1 r1', true],
    ['hub', 2, 'p1 r2', true],
    ['hub', 2, 'r1 r2', true],
    ['hub', 3, 'p1 r3', true],
    ['hub', 3, 'r1 r2', false],
    ['hub', 3, 'r1 r2 r3', true],
    ['hub', 3, 'p1 v1', false],
    ['hub', 3, 'r1 r2 v1', false],
    ['controller', 3, 'p1', true],
    ['controller', 3, 'r1 r2 r3', false],
    ['robots', 3, 'r1 r2', true],
    ['robots', 3, 'p1 r1', false],
    ['robots', 4, 'r1 r2 v1', false],
  ] as const)('with the guard %s and %i robots, %s: %s', (guard, robots, names, expected) => {
    expect(admits(zone(guard, robots), names)).toBe(expected);
  });

  it('include the hub if a robot has no mandate', () => {
    expect(admits(zone('hub', 3), 'r1 r2 r3', true)).toBe(false);
    expect(admits(zone('hub', 3), 'p1 r2', true)).toBe(true);
  });

  it('follow the roster', () => {
    const roster = rosterAfter(zone('hub', 2), [
      { epoch: 1, change: { do: 'add', place: 4, id: 'r9', rank: 9, disk: 7 } },
      { epoch: 2, change: { do: 'remove', place: 0 } },
    ]);
    const groups = ['r2 r9', 'p1 r9', 'r1 r2', 'p1 r1'];
    expect(groups.map((names) => admits(roster, names))).toEqual([true, true, false, false]);
  });
});

it.each([
  ['controller', ['p1'], 1],
  ['robots', ['r1', 'r2', 'r3', 'r4'], 3],
  ['hub', ['r1', 'r2', 'r3', 'r4', 'p1'], 2],
] as const)('the guard %s has the acceptors %j, of which %i can admit', (guard, names, size) => {
  const roster = zone(guard, 4);
  const acceptors = [0, 1, 2, 3, 4, 5].filter((member) => isAcceptor(roster, member, 0));
  expect(acceptors.map((member) => memberId(roster, member))).toEqual(names);
  expect(smallestQuorum(roster, 0)).toBe(size);
});

it.each(GUARD_NAMES)(
  'any two groups that admit share an acceptor, with the guard %s',
  async (guard) => {
    const removals = fc.uniqueArray(fc.integer({ min: 1, max: 5 }));
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 6 }), removals, (robots, removed) => {
        const changes = removed
          .filter((place) => place < robots)
          .map((place) => ({ epoch: 1, change: { do: 'remove', place } as const }));
        const roster = rosterAfter(zone(guard, robots), changes);
        const members = Array.from({ length: robots + 2 }, (_, member) => member);
        const groups = Array.from(
          { length: 2 ** members.length },
          (_, mask) => new Set(members.filter((member) => (mask >> member) & 1)),
        ).filter((group) => canAdmit(roster, 0, group));
        const acceptors = members.filter((member) => isAcceptor(roster, member, 0));
        const meet = (one: Set<number>, other: Set<number>): boolean =>
          acceptors.some((member) => one.has(member) && other.has(member));
        expect(groups.length).toBeGreaterThan(0);
        expect(groups.every((one) => groups.every((other) => meet(one, other)))).toBe(true);
      }),
      { numRuns: 30 },
    );
  },
);
