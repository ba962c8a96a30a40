/**
 * Finds the minimal failing subset of decisions by brute force, to measure the shrinker against.
 */

import type { ScenarioEvent } from '../../sim/faults/faults.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The maximum number of runs. More would take minutes. */
const MAX_RUNS = 120;
const MAX_SEARCH_MS = 5000;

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
  const untilMs = performance.now() + MAX_SEARCH_MS;
  for (let size = 0; size < length; size += 1) {
    tried += choices.length;
    if (tried > MAX_RUNS) return null;
    for (const script of choices) {
      if (performance.now() > untilMs) return null;
      if (play({ ...shrunk, script }).failure?.promise === promise) return size;
    }
    choices = choices.flatMap((chosen) => {
      const from = chosen.length === 0 ? 0 : decisions.indexOf(chosen.at(-1)!) + 1;
      return decisions.slice(from).map((decision) => [...chosen, decision]);
    });
  }
  return length;
}
