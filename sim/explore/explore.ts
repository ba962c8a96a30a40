/** Runs one round of the model search and collects its result. */
import { explain } from './explain.ts';
import type { Round } from './rounds.ts';
import { type Progress, search } from './search.ts';
import { warmedUpModel } from './warm-up.ts';

interface Counterexample {
  readonly promise: string;
  /** The shortest path to the violation, one line per step. */
  readonly path: readonly string[];
}

export interface RoundResult extends Readonly<Progress> {
  readonly round: Round;
  /** Distinct steps that the real handlers took. */
  readonly steps: number;
  /** The bound was searched to its end, or up to a violation. */
  readonly complete: boolean;
  readonly violations: readonly Counterexample[];
}

interface ExploreOptions {
  /** Per round. A round that reaches this limit is abandoned as incomplete. */
  readonly maxStates: number;
  readonly onProgress?: (round: Round, progress: Progress) => void;
}

/** Searches one round, up to its first violation: longer paths add little. */
export function searchRound(round: Round, options: ExploreOptions): RoundResult {
  const model = warmedUpModel(round.bounds);
  const result = search(model, {
    maxDepth: round.depth,
    maxStates: options.maxStates,
    stopAtFirst: true,
    onProgress: (progress) => options.onProgress?.(round, progress),
  });
  const { states, transitions, depth, violations } = result;
  return {
    round,
    states,
    transitions,
    depth,
    steps: model.locals.to.length,
    complete: result.complete || violations.length > 0,
    violations: violations.map(({ promise, path }) => ({
      promise,
      // The last line is the violated guarantee.
      path: explain(model, path).slice(0, path.length),
    })),
  };
}
