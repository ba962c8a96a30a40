/** Which changes an edit takes, in which order, and what is reported if some are impossible. */
import { expect, test } from 'vitest';
import { numberingOf, renumber } from '../../../firmware/config/index.ts';
import type { GuardName, Roster } from '../../../src/protocol/index.ts';
import type { ShownState } from '../../../tools/client/zone-states.ts';
import {
  changeLine,
  isTemporary,
  nextChange,
  type Wanted,
} from '../../../tools/members/differences.ts';
import { remainingProblems, strandedRobots } from '../../../tools/members/reconcile.ts';
import { repairFor } from '../../../tools/members/repair.ts';

/** `r1:5` is the robot r1 with rank 5. */
function fileOf(robots: string, guard: GuardName): Roster {
  const lines = robots.split(' ').map((line) => line.split(':'));
  return {
    robots: lines.map(([id, rank]) => ({ id: id!, rank: Number(rank) })),
    pads: [{ id: 'p1', guard }],
  };
}

interface Edit extends Partial<Wanted> {
  readonly guard?: GuardName;
  readonly off?: readonly string[];
  readonly removed?: readonly string[];
}

/** A swarm that has stored the ranks in `before`, and in which the robots of `after` run. */
function edited(before: string, after: string, edit: Edit = {}) {
  const { guard = 'controller', off = [], removed = [], ...more } = edit;
  const [first, file] = [fileOf(before, guard), fileOf(after, guard)];
  const roster = renumber(file, numberingOf(first)) as Roster;
  const ranks = Object.fromEntries(first.robots.map(({ id, rank }) => [id, rank]));
  for (const id of removed) delete ranks[id];
  const leaving = roster.robots.flatMap(({ id, unlisted }) => (unlisted ? id : []));
  const wanted: Wanted = { roster, returning: [], leaving, ...more };
  const state: ShownState = {
    leader: null,
    epoch: 0,
    standing: 'member',
    roster: { version: 1, robots: ranks, removed },
  };
  const states = new Map(file.robots.flatMap(({ id }) => (off.includes(id) ? [] : [[id, state]])));
  const apply = (): string => {
    const lines: string[] = [];
    for (let order = nextChange(wanted, states); order; order = nextChange(wanted, states)) {
      const isMarked = order.how === 'add' && isTemporary(order.rank);
      lines.push(`${changeLine(order, roster)}${isMarked ? ' temporarily' : ''}`);
      if ('rank' in order) ranks[order.id] = order.rank;
      else delete ranks[order.id];
      if (lines.length > 20) throw new Error(`the changes do not end: ${lines.join(', ')}`);
    }
    return lines.join(', ');
  };
  const codes = () => remainingProblems(wanted, states).map(({ code }) => code);
  return { wanted, states, apply, codes, stranded: () => strandedRobots(wanted, states) };
}

test.each([
  ['r1:1 r2:2', 't1:3 r2:2', 'add t1, remove r1'],
  ['r1:1 r2:2', 't1:1 r2:2', 'remove r1, add t1'],
  ['r1:1', 't1:1', 'add t1 temporarily, remove r1, give t1 rank 1'],
  ['r1:1 r2:2', 't1:1 t2:2', 'add t1 temporarily, remove r1, remove r2, add t2, give t1 rank 1'],
  ['r1:1 r2:2', 'r1:2 r2:3 t1:1', 'give r2 rank 3, give r1 rank 2, add t1'],
])('changing %s to %s takes: %s', (before, after, changes) => {
  const swarm = edited(before, after);
  expect(swarm.apply()).toBe(changes);
  expect(swarm.codes()).toEqual([]);
});

test('swapping two stored ranks takes one temporary rank', () => {
  const swarm = edited('r1:1 r2:2', 'r1:2 r2:1', { reranked: ['r1', 'r2'] });
  expect(swarm.apply()).toBe('give r1 a temporary rank, give r2 rank 1, give r1 rank 2');
});

test('a rank from roost member rank stays, with a warning, while its line is unchanged', () => {
  const swarm = edited('r1:9 r2:2', 'r1:1 r2:2');
  expect([swarm.apply(), swarm.codes()]).toEqual(['', ['other-rank']]);
});

test('a robot is added although an unconfirmed removal keeps its rank', () => {
  const swarm = edited('r1:1 r2:2', 't1:1 r2:2', { leaving: [] });
  expect([swarm.apply(), swarm.codes()]).toEqual(['add t1 temporarily', []]);
});

test('a removed robot returns without a restored line only if the file lists no other', () => {
  const kept = edited('r1:1 r2:2', 'r1:1 r2:2', { removed: ['r1'] });
  expect([kept.apply(), kept.codes(), kept.stranded()]).toEqual(['', ['removed'], []]);
  expect(edited('r1:1 r2:2', 'r1:1', { removed: ['r1'] }).apply()).toBe('add r1, remove r2');
});

test('a return stays unfinished while a listed robot is not running', () => {
  const swarm = edited('r1:1 r2:2', 'r1:1 r2:2', { returning: ['r1'], off: ['r2'] });
  expect([swarm.apply(), swarm.codes()]).toEqual(['', ['not-running']]);
});

test('a deleted robot that runs its earlier file neither gives the ranks nor makes a repair', () => {
  const { wanted, states } = edited('r1:1 r2:2 r3:3 r4:4', 'r2:5 t1:2');
  const state = states.get('r2')!;
  const current = { version: 1, robots: { r1: 1, r2: 5, r3: 3, r4: 4 } };
  const all = new Map([
    ['r1', state],
    ['r2', { ...state, roster: current }],
    ['t1', { ...state, roster: current }],
  ]);
  const order = nextChange(wanted, all)!;
  expect(order).toMatchObject({ how: 'add', id: 't1', rank: 2 });
  expect(repairFor(order, all, wanted.roster)?.by).toBe('r2');
});

test('a pad is not retired again because one robot does not know its name', () => {
  const { wanted, states } = edited('r1:1 r2:2', 'r1:1 r2:2', { leaving: ['p2'] });
  const state = states.get('r2')!;
  states.set('r2', { ...state, roster: { ...state.roster!, retired: ['p2'] } });
  const p2 = { id: 'p2', guard: 'controller', unlisted: true, addedAt: 3 } as const;
  const roster = { ...wanted.roster, pads: [...wanted.roster.pads, p2] };
  expect(nextChange({ ...wanted, roster }, states)).toBeUndefined();
});

test('a newcomer that is not running strands no robot', () => {
  const swarm = edited('r1:1', 'r1:1 t1:2', { off: ['t1'], guard: 'robots' });
  expect([swarm.apply(), swarm.codes(), swarm.stranded()]).toEqual(['', ['not-running'], []]);
});

test.each([
  ['robots', ['t1', 't2']],
  ['controller', []],
] as const)('unconfirmed removals with guard: %s strand %j', (guard, stranded) => {
  const swarm = edited('r1:1 r2:2', 't1:3 t2:4', { leaving: [], guard });
  expect(swarm.stranded()).toEqual(['t1', 't2']);
  swarm.apply();
  expect([swarm.codes(), swarm.stranded()]).toEqual([['unconfirmed'], stranded]);
});
