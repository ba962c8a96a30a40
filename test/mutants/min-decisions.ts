/**
 * Finds the minimal failing subset of decisions by brute force, to measure the shrinker against.
 */

import type { ScenarioEvent } from '../../sim/faults/faults.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The maximum number of runs. More would take minutes. */
const MAX_RUNS = 120;
/** Simulated time, so that a slow machine checks as much as a fast one. */
const MAX_SIMULATED_MS = 1_200_000;

/**
 * The smallest number of `decisions` that violate `promise`, at most the length of the shrunk
 * script. Null if there are too many subsets to try.
 */
export function minDecisions(
  shrunk: Scenario,
  decisions: readonly ScenarioEvent[],
  promise: string,
  play: (scenario: Scenario) => Run,
): number | null {
  const { length } = shrunk.script;
  let choices: ScenarioEvent[][] = [[]];
  let tried = 0;
  let simulatedMs = 0;
  for (let size = 0; size < length; size += 1) {
    tried += choices.length;
    if (tried > MAX_RUNS) return null;
    for (const script of choices) {
      simulatedMs += shrunk.forMs;
      if (simulatedMs > MAX_SIMULATED_MS) return null;
      if (play({ ...shrunk, script }).failure?.promise === promise) return size;
    }
    choices = choices.flatMap((chosen) => {
      const from = chosen.length === 0 ? 0 : decisions.indexOf(chosen.at(-1)!) + 1;
      return decisions.slice(from).map((decision) => [...chosen, decision]);
    });
  }
  return length;
}
