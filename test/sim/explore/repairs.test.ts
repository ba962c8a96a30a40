/** Shallow searches with repairs, and proof that the model reaches what they are meant to check. */
import { expect, test } from 'vitest';
import { choicesIn, labelOf } from '../../../sim/explore/explain.ts';
import { searchRound } from '../../../sim/explore/explore.ts';
import { ROUNDS } from '../../../sim/explore/rounds.ts';
import type { Position } from '../../../sim/explore/sides.ts';
import { AT } from '../../../sim/explore/swarm-model.ts';
import { warmedUpModel } from '../../../sim/explore/warm-up.ts';

const WAIT = 'wait for over a docked lease';
const wants = (robot: number): string => `requests the pad ${robot}`;
const round = (name: string) => ROUNDS.find((candidate) => candidate.name === name)!;

/** Takes the steps with these labels, none of which may violate a guarantee. */
function follow(name: string, labels: readonly string[]) {
  const model = warmedUpModel(round(name).bounds);
  let state = model.initial();
  for (const label of labels) {
    const choice = choicesIn(model, state).find(
      ({ action }) => labelOf(model, state, action) === label,
    );
    expect(choice, label).toBeDefined();
    state = choice!.next;
    expect(model.violation(state)).toBeNull();
  }
  const members = state.subarray(AT.members, AT.members + model.members);
  const positions: Position[] = Array.from(members, (local) => model.locals.positions[local]!);
  const nowMs = model.timeMs(state[AT.time]!);
  return {
    admitted: positions.flatMap(({ untilMs }, robot) => (untilMs > nowMs ? `r${robot + 1}` : [])),
    sides: new Set(positions.map(({ side }) => side)).size,
    choices: choicesIn(model, state).length,
  };
}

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
