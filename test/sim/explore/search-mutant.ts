/**
 * Searches one round with one rule of the core broken, in a process of its own, and prints what was
 * found as JSON. With ROOST_WHOLE=1 it also shrinks that path with random detours, and random walks.
 *
 * node test/sim/explore/search-mutant.ts MUTANT ROUND [no-record]
 *
 * The occupancy record would hide a violation of S1, so `no-record` disables it, and with it S10.
 */
import type { SwarmModel } from '../../../sim/explore/swarm-model.ts';
import { register } from '../../mutants/apply.ts';
import { mutantNamed } from '../../mutants/catalogue.ts';
import { WHOLE } from '../../support/whole.ts';
import type { Walk, WalkStep } from './walk.ts';

/** What the process prints. */
export interface Found {
  readonly promise: string | null;
  /** Steps of the shortest path. */
  readonly length: number;
  readonly states: number;
  /** Steps of the longest way with detours, and of the longest that is left of any when shrunk. */
  readonly longest: number;
  readonly shrunk: number;
  /** Steps of the shortest of some shrunk random walks; null when none of them broke a promise. */
  readonly walked: number | null;
}

const WAYS = WHOLE ? 10 : 0;
/** A detour may spend what the way needs; then another one is tried. */
const TRIES = 2000;

const [, , name, roundName, variant] = process.argv;
const mutant = mutantNamed(name);
register(mutant);
const hasRecord = variant !== 'no-record';
if (!hasRecord) register(mutantNamed('left-robot-ignored'));

// Only from here on may the core be loaded.
const { nextFraction } = await import('../../../src/protocol/index.ts');
const { ROUNDS } = await import('../../../sim/explore/rounds.ts');
const { search } = await import('../../../sim/explore/search.ts');
const { choicesIn } = await import('./choices.ts');
const { labelOf, stepBy } = await import('../../../sim/explore/explain.ts');
const { shrinkWalk, walkUntilViolation } = await import('./walk.ts');
const { warmedUpModel } = await import('../../../sim/explore/warm-up.ts');

const round = ROUNDS.find((candidate) => candidate.name === roundName);
if (!round) throw new Error(`no such round: ${roundName}`);
/** The way again by its words, with random steps in between; null when it leads nowhere. */
function withDetours(
  model: SwarmModel,
  way: readonly WalkStep[],
  fraction: () => number,
): Walk | null {
  const strides: WalkStep[] = [];
  let state: Int32Array = model.initial();
  for (let at = 0; at < way.length;) {
    const detour = fraction() < 0.5;
    const choices = choicesIn(model, state);
    const planned = choices.find(({ action }) => labelOf(model, state, action) === way[at]!.label);
    const choice = detour ? choices[Math.floor(fraction() * choices.length)] : planned;
    if (!choice) return null;
    if (!detour) at += 1;
    strides.push({ action: choice.action, label: labelOf(model, state, choice.action) });
    state = choice.next;
    const promise = model.violation(state);
    if (promise !== null) return { promise, steps: strides };
  }
  return null;
}

const model = warmedUpModel(round.bounds);
if (!hasRecord) {
  const violation = model.violation.bind(model);
  model.violation = (state) => {
    const broken = violation(state);
    return broken?.startsWith('S10') ? null : broken;
  };
}
const { violations, states } = search(model, { maxDepth: round.depth, stopAtFirst: true });
const path = violations[0]?.path ?? [];
const way: WalkStep[] = [];
let state: Int32Array = model.initial();
for (const action of path) {
  way.push({ action, label: labelOf(model, state, action) });
  state = stepBy(model, state, action)!;
}
const random = { word: 1 };
const ways: Walk[] = [];
for (let tries = 0; path.length > 0 && tries < TRIES && ways.length < WAYS; tries += 1) {
  const walk = withDetours(model, way, () => nextFraction(random));
  if (walk) ways.push(walk);
}

const walked: number[] = [];
for (let tries = 0; path.length > 0 && tries < WAYS; tries += 1) {
  const walk = walkUntilViolation(model, { length: 60, walks: 20 }, () => nextFraction(random));
  if (walk) walked.push(shrinkWalk(model, walk).steps.length);
}

const found: Found = {
  promise: violations[0]?.promise ?? null,
  length: path.length,
  states,
  longest: Math.max(0, ...ways.map(({ steps }) => steps.length)),
  shrunk: Math.max(0, ...ways.map((walk) => shrinkWalk(model, walk).steps.length)),
  walked: walked.length > 0 ? Math.min(...walked) : null,
};
process.stdout.write(JSON.stringify(found));
