import type { SwarmModel } from '../../../sim/explore/swarm-model.ts';

/** One transition out of a state. */
export interface Choice {
  readonly action: number;
  readonly next: Int32Array;
}

/** All transitions out of a state, in the model's order. */
export function choicesIn(model: SwarmModel, state: Int32Array): Choice[] {
  const choices: Choice[] = [];
  model.successors(state, (action, next, length) => {
    choices.push({ action, next: next.slice(0, length) });
  });
  return choices;
}
