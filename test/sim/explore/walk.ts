/**
 * Random walks through the model, and shrinking of those that violate an invariant. A walk goes
 * deeper than a search, and ddmin makes its result as short as a search's.
 */
import { ddmin } from '../../../sim/campaign/ddmin.ts';
import { kindOf } from '../../../sim/explore/actions.ts';
import { labelOf } from '../../../sim/explore/explain.ts';
import type { SwarmModel } from '../../../sim/explore/swarm-model.ts';
import { type Choice, choicesIn } from './choices.ts';

/** One step of a walk: the action, and a label that identifies it in another walk. */
export interface WalkStep {
  readonly action: number;
  readonly label: string;
}

export interface Walk {
  readonly promise: string;
  readonly steps: WalkStep[];
}

interface WalkLimits {
  /** Steps of one walk, and how many walks. */
  readonly length: number;
  readonly walks: number;
}

/** The first random walk that violates an invariant, or null. `fraction` draws from [0, 1). */
export function walkUntilViolation(
  model: SwarmModel,
  limits: WalkLimits,
  fraction: () => number,
): Walk | null {
  for (let walk = 0; walk < limits.walks; walk += 1) {
    const steps: WalkStep[] = [];
    let state: Int32Array = model.initial();
    for (let step = 0; step < limits.length; step += 1) {
      const choice = drawn(choicesIn(model, state), fraction);
      if (!choice) break;
      steps.push({ action: choice.action, label: labelOf(model, state, choice.action) });
      state = choice.next;
      const promise = model.violation(state);
      if (promise !== null) return { promise, steps };
    }
  }
  return null;
}

/**
 * Draws a kind of action first, so that the many frames in flight do not crowd out rare actions.
 */
function drawn(choices: readonly Choice[], fraction: () => number): Choice | undefined {
  const kinds = [...new Set(choices.map(({ action }) => kindOf(action)))];
  const kind = kinds[Math.floor(fraction() * kinds.length)];
  const alike = choices.filter(({ action }) => kindOf(action) === kind);
  return alike[Math.floor(fraction() * alike.length)];
}

/**
 * Repeats a walk from the start. Steps that are no longer possible are skipped, and steps whose
 * numbers have changed are matched by label.
 * @returns the steps that led to the violation, or null if it did not occur
 */
function replay(model: SwarmModel, steps: readonly WalkStep[], promise: string): WalkStep[] | null {
  const done: WalkStep[] = [];
  let state: Int32Array = model.initial();
  for (const step of steps) {
    const choice = same(model, state, step);
    if (!choice) continue;
    done.push({ action: choice.action, label: step.label });
    state = choice.next;
    const broken = model.violation(state);
    if (broken !== null) return broken === promise ? done : null;
  }
  return null;
}

function same(model: SwarmModel, state: Int32Array, step: WalkStep): Choice | undefined {
  const choices = choicesIn(model, state);
  return (
    choices.find(({ action }) => action === step.action) ??
    choices.find(({ action }) => labelOf(model, state, action) === step.label)
  );
}

/**
 * Shrinks a walk until no step, and no pair of steps, can be removed without losing the failure.
 */
export function shrinkWalk(model: SwarmModel, { promise, steps }: Walk): Walk {
  const breaks = (subset: readonly WalkStep[]) => replay(model, subset, promise) !== null;
  let rest = replay(model, steps, promise)!;
  for (;;) {
    const part = ddmin(rest, breaks);
    const fewer = withoutTwo(part, breaks) ?? part;
    const done = replay(model, fewer, promise)!;
    if (done.length >= rest.length) return { promise, steps: done };
    rest = done;
  }
}

/** The first failing subset that lacks two steps: some steps can only be removed together. */
function withoutTwo(
  steps: readonly WalkStep[],
  breaks: (subset: readonly WalkStep[]) => boolean,
): WalkStep[] | null {
  for (let first = 0; first < steps.length; first += 1)
    for (let second = first + 1; second < steps.length; second += 1) {
      const part = steps.filter((_, at) => at !== first && at !== second);
      if (breaks(part)) return part;
    }
  return null;
}
