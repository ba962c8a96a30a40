/** The model of the real core: small bounds, searched to their end, with counts that stay the same. */
import { expect, test } from 'vitest';
import { DEFAULT_BOUNDS } from '../../../sim/explore/bounds.ts';
import { explain, labelOf } from '../../../sim/explore/explain.ts';
import { searchRound } from '../../../sim/explore/explore.ts';
import { ROUNDS, type Round } from '../../../sim/explore/rounds.ts';
import { type Model, search } from '../../../sim/explore/search.ts';
import type { SwarmModel } from '../../../sim/explore/swarm-model.ts';
import { warmedUpModel } from '../../../sim/explore/warm-up.ts';
import { nextFraction } from '../../../src/protocol/index.ts';
import { choicesIn } from './choices.ts';

const CALM = { ...DEFAULT_BOUNDS, losses: 0, duplicates: 0, crashes: 0, timeOuts: 0 };
const LIMITS = { maxStates: 1_000_000 };

function counts(round: Round) {
  const { states, transitions, depth, complete, violations } = searchRound(round, LIMITS);
  return { states, transitions, depth, complete, violations };
}

const round = (name: string) => ROUNDS.find((candidate) => candidate.name === name)!;

const PASSIVE_RELEASES = { ...round('releases').bounds, guard: 'robots', timeOuts: 0 } as const;

test.each<[what: string, Round, depth: number, states: number, transitions: number]>([
  ['any order of frames', round('order'), 28, 38_678, 81_069],
  ['elections with three timeouts and two freezes', round('elections'), 12, 256_291, 607_609],
  ['a passive pad', { ...round('passive-pad'), depth: 8 }, 8, 152_358, 312_074],
  ['a release of the pad at any moment', round('releases'), 13, 465_810, 1_062_501],
  [
    'such a release of a passive pad',
    { name: 'passive', bounds: PASSIVE_RELEASES, depth: 12 },
    12,
    209_327,
    607_637,
  ],
  ['all faults together', { ...round('everything'), depth: 5 }, 5, 32_330, 48_188],
])('no guarantee is violated by %s', (_, searched, depth, states, transitions) => {
  expect(counts(searched)).toEqual({ complete: true, depth, states, transitions, violations: [] });
});

test.each(['occupied', 'occupied-passive', 'lane', 'lane-passive', 'failed-saves'])(
  'the search %s finds no admission onto a robot that stays',
  (name) => {
    const found = counts({ ...round(name), depth: 9 });
    expect(found).toMatchObject({ complete: true, violations: [] });
    expect(found.states).toBeGreaterThan(10_000);
  },
);

test.each(['lane-waits', 'lane-passive-waits'])(
  'the search %s finds no admission onto a robot that fails on its way',
  (name) => {
    expect(counts(round(name))).toMatchObject({ complete: true, violations: [] });
  },
);

test.each(
  ROUNDS.filter(({ bounds }) => bounds.guard !== 'hub' && (bounds.repairs || bounds.joins)),
)('the search $name finds no violation after repairs', (repairs) => {
  expect(counts(repairs)).toMatchObject({ depth: repairs.depth, complete: true, violations: [] });
});

/** The same model, with what may happen next told in the opposite order. */
function backwards(model: SwarmModel): Model {
  return {
    initial: () => model.initial(),
    violation: (state) => model.violation(state),
    successors(state, emit) {
      for (const { action, next } of choicesIn(model, state).reverse())
        emit(action, next, next.length);
    },
  };
}

test('the result does not depend on the order of the successors', () => {
  // A state of a member that was first met late must do for an earlier moment, too.
  const { bounds } = round('everything');
  const forwards = search(warmedUpModel(bounds), { maxDepth: 6 });
  expect(search(backwards(warmedUpModel(bounds)), { maxDepth: 6 })).toEqual(forwards);
});

test('a search that reaches its state limit is incomplete', () => {
  const { complete } = searchRound(round('order'), { maxStates: 1000 });
  expect(complete).toBe(false);
});

/** Walks at random, and gives each state and what may happen in it to `look`. */
function wander(model: SwarmModel, look: (state: Int32Array, labels: string[]) => void): void {
  const random = { word: 7 };
  for (let walk = 0; walk < 60; walk += 1) {
    let state = model.initial();
    for (let step = 0; step < 40; step += 1) {
      const choices = choicesIn(model, state);
      look(
        state,
        choices.map(({ action }) => labelOf(model, state, action)),
      );
      const choice = choices[Math.floor(nextFraction(random) * choices.length)];
      if (!choice) break;
      state = choice.next;
    }
  }
}

/** The shortest path on which r1 is admitted. */
function admitRobot(model: SwarmModel): { path: number[]; state: Int32Array } {
  const path: number[] = [];
  let state = model.initial();
  for (const wanted of ['requests the pad 0', ' request ', ' token ', ' enter ', ' admit ']) {
    const choice = choicesIn(model, state).find(({ action }) =>
      labelOf(model, state, action).includes(wanted),
    )!;
    path.push(choice.action);
    state = choice.next;
  }
  return { path, state };
}

test('the model offers only the actions that its bounds allow', () => {
  const bounds = { ...DEFAULT_BOUNDS, requests: 0, crashes: 0, duplicates: 0, timeOuts: 0 };
  const seen = new Set<string>();
  wander(warmedUpModel(bounds), (_, labels) => {
    for (const label of labels) seen.add(label);
  });
  // A calm swarm in which nobody may ask, and no time passes, stays as it is.
  expect([...seen]).toEqual([]);

  const all = new Set<string>();
  const model = warmedUpModel(DEFAULT_BOUNDS);
  // A random walk rarely gets a robot onto the pad.
  let { state } = admitRobot(model);
  for (const wanted of ['crashes 0', 'restarts 0', 'has left']) {
    const labels = choicesIn(model, state).map(({ action }) => labelOf(model, state, action));
    for (const label of labels) all.add(label.split(' ')[0]!);
    state = choicesIn(model, state)[labels.findIndex((label) => label.startsWith(wanted))]!.next;
  }
  wander(model, (_, labels) => {
    for (const label of labels) all.add(label.split(' ')[0]!);
  });
  expect([...all].sort()).toMatchInlineSnapshot(`
    [
      "10",
      "11",
      "12",
      "crashes",
      "handles",
      "has",
      "requests",
      "restarts",
      "starts",
      "time-out",
    ]
  `);
});

test('a path reads like a transcript', () => {
  const model = warmedUpModel(CALM);
  const { path } = admitRobot(model);
  expect(explain(model, path)).toMatchInlineSnapshot(`
    [
      "r1 requests the pad -> r1 sends REQUEST epoch 2",
      "deliver REQUEST epoch 2 from r1 to all -> r3 sends TOKEN (2,2) for r1",
      "deliver TOKEN (2,2) for r1 from r3 to all -> r1 sends ENTER (2,3) attempt 1",
      "deliver ENTER (2,3) attempt 1 from r1 to all -> p1 sends ADMIT (2,3) attempt 1 for r1",
      "deliver ADMIT (2,3) attempt 1 for r1 from p1 to all",
    ]
  `);
  expect(() => explain(model, [...path, ...path])).toThrow(
    'step 6 of the path is not valid in this model',
  );
});

test('different orders of independent actions lead to one state', () => {
  const model = warmedUpModel(CALM);
  // Two robots ask; whoever asks first, the state is the same, so the search meets it once.
  const { states } = search(model, { maxDepth: 2 });
  const ends = new Set<string>();
  let ways = 0;
  for (const first of choicesIn(model, model.initial()))
    for (const second of choicesIn(model, first.next)) {
      ways += 1;
      ends.add(second.next.join());
    }
  expect(ends.size).toBeLessThan(ways);
  expect(states).toBe(1 + choicesIn(model, model.initial()).length + ends.size);
});
