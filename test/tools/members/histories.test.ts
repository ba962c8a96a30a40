/** How published histories compare, and which robot is asked to join them. */
import { describe, expect, test } from 'vitest';
import { makeRoster } from '../../../sim/world/rosters.ts';
import type { Roster } from '../../../src/protocol/index.ts';
import {
  type NamedRoster,
  newestRoster,
  type ShownState,
} from '../../../tools/client/zone-states.ts';
import { differences, nextChange } from '../../../tools/members/differences.ts';
import { disagreementOf, joinOrder, relationTo } from '../../../tools/members/histories.ts';

function rosterOf(version: number, members: string, history?: string, epoch = 0): NamedRoster {
  const ids = (digits: string[]) => digits.map((digit) => `r${digit}`);
  const removed = ids([...'123'].filter((digit) => !members.includes(digit)));
  return {
    version,
    robots: Object.fromEntries([...members].map((digit) => [`r${digit}`, Number(digit)])),
    removed,
    ...(history && { history }),
    ...(epoch > 0 && { join: { epoch, out: removed } }),
  };
}

function statesOf(rosters: Record<string, NamedRoster | undefined>, forked = true) {
  const base = { leader: null, epoch: 0, standing: 'member', forked } as const;
  return new Map<string, ShownState>(
    Object.entries(rosters).map(([id, roster]) => [id, { ...base, ...(roster && { roster }) }]),
  );
}

const FILE = makeRoster(3, 1, 'robots');
const JOINED = 2 ** 16;

function without(...ids: string[]): Roster {
  const robots = FILE.robots.map((robot) =>
    ids.includes(robot.id) ? { ...robot, unlisted: true as const } : robot,
  );
  return { ...FILE, robots };
}

test.each([
  ['the same name', rosterOf(2, '12', 'a'), 'same'],
  ['another name with the same members', rosterOf(2, '12', 'b'), 'conflicting'],
  ['no changes', undefined, 'earlier'],
  ['one change less', rosterOf(1, '123', 'b'), 'earlier'],
  ['one change less, and two other members', rosterOf(1, '13', 'b'), 'conflicting'],
  ['one change more', rosterOf(3, '1', 'b'), 'later'],
  ['a shorter history that was joined', rosterOf(1, '3', 'b', JOINED), 'later'],
])('a state with %s', (_, other, relation) => {
  expect(relationTo(rosterOf(2, '12', 'a'), other)).toBe(relation);
});

test('a joined history outranks a longer one', () => {
  const [joined, longer] = [rosterOf(2, '1', 'a', JOINED), rosterOf(5, '2', 'b')];
  expect(newestRoster(statesOf({ r2: longer, r1: joined }), FILE)).toBe(joined);
  expect(relationTo(joined, longer)).toBe('superseded');
});

test('a member that was rolled back after a join still agrees', () => {
  const states = statesOf({ r1: rosterOf(3, '12', 'a', JOINED), r2: rosterOf(3, '12') }, false);
  expect(disagreementOf(states, FILE)).toBeNull();
});

describe('the join', () => {
  const sides = { r1: rosterOf(2, '1', 'a'), r2: rosterOf(1, '23', 'b') };

  test.each([
    ['is closest to the file', sides, FILE, 'r2'],
    ['is closest to the edited file', sides, without('r2', 'r3'), 'r1'],
    [
      'has the longer history',
      { r1: rosterOf(1, '13', 'a'), r2: rosterOf(3, '23', 'b') },
      FILE,
      'r2',
    ],
    [
      'is a member of its history',
      { r1: rosterOf(1, '23', 'b'), r3: rosterOf(2, '3', 'a') },
      FILE,
      'r3',
    ],
    ['has a history', { ...sides, r3: undefined }, FILE, 'r2'],
  ])('goes to the robot that %s', (_, rosters, file, id) => {
    const states = statesOf(rosters);
    const repairs = states.get(id)!.roster!.version;
    const wanted = { roster: file, returning: [], leaving: [] };
    expect(nextChange(wanted, states)).toEqual({ how: 'join', id, repairs });
  });

  test('never goes to a visitor', () => {
    const robots = FILE.robots.with(1, { ...FILE.robots[1]!, visitor: true });
    expect(joinOrder(statesOf(sides), { ...FILE, robots })?.id).toBe('r1');
  });

  test('is not repeated while a member has yet to adopt it', () => {
    expect(joinOrder(statesOf({ ...sides, r1: rosterOf(3, '1', 'c', JOINED) }), FILE)).toBeNull();
  });

  test('brings back the listed members that it left out, and only those', () => {
    const states = statesOf({ r1: rosterOf(3, '1', 'c', JOINED) }, false);
    const wanted = { roster: without('r3'), returning: [], leaving: ['r3'] };
    expect(differences(wanted, states)).toMatchObject([{ how: 'add', id: 'r2' }]);
  });
});

test.each([
  ['cannot hear each other', rosterOf(1, '23', 'b'), FILE, true, 'within range'],
  ['include one that only lags behind', undefined, FILE, false, 'within range'],
  ['include one whose line is deleted', rosterOf(1, '23', 'b'), without('r2'), false, 'r2'],
])('members that disagree and %s get a fix', (_, r2, file, isFork, fix) => {
  const states = statesOf({ r1: rosterOf(1, '13', 'a'), r2 }, false);
  expect(joinOrder(states, file)).toBeNull();
  expect(disagreementOf(states, file)).toEqual({ isFork, text: expect.stringContaining(fix) });
});
