/** Shallow searches with repairs, and proof that the model reaches what they are meant to check. */
import { expect, test } from 'vitest';
import { searchRound } from '../../../sim/explore/explore.ts';
import { follow, round, WAIT, wants } from './follow.ts';

test.each([
  ['repair', 4],
  ['repair-frames', 6],
  ['fork-frames', 6],
  ['fork-waits', 4],
  ['fork-controller', 6],
])('the search %s finds no violation within %i steps', (name, depth) => {
  const result = searchRound({ ...round(name), depth }, { maxStates: 1_000_000 });
  expect(result).toMatchObject({ depth, complete: true, violations: [] });
});

test('after a repair, a robot is admitted once the lease that it never heard of has ended', () => {
  expect(follow('repair', []).admitted).toEqual(['r2']);
  const repair = ['r1 removes r3 by force', 'r1 removes r2 by force'];
  const after = follow('repair', [...repair, wants(0), `${WAIT}, with r2 out of range`]);
  expect(after.admitted).toEqual(['r1']);
});

test('a path ends when the running robots that lack a repair are a majority', () => {
  expect(follow('repair', ['r1 removes r3 by force']).choices).toBeGreaterThan(0);
  expect(follow('repair', ['r1 removes r3 by force', 'restarts 2']).choices).toBe(0);
});

test('sides that have not heard each other both admit a robot, unless the pad has a controller', () => {
  expect(follow('fork-waits', [wants(0), wants(1)]).admitted).toEqual(['r1', 'r2']);
  expect(follow('fork-controller-waits', [wants(0), wants(1), WAIT]).admitted).toHaveLength(1);
});

test('two repairs fork the swarm, and a join leaves one history under which a robot is admitted', () => {
  const fork = ['r1 removes r2 by force', 'r2 removes r1 by force', WAIT];
  expect(follow('repair-waits', fork).sides).toBe(2);
  const joined = follow('fork-waits', [wants(1), WAIT, 'r1 joins the fork', wants(0), WAIT, WAIT]);
  expect(joined).toMatchObject({ sides: 1, admitted: ['r1'] });
});
