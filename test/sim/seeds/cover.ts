/** Chooses few seeds that together reach every state that their candidates reach. */
import type { PlayedSeed } from './states.ts';

export interface Cover {
  readonly seeds: readonly number[];
  /** The states that the candidates can be expected to reach after a change of timing too. */
  readonly states: readonly string[];
}

type Candidate = Pick<PlayedSeed, 'seed' | 'guard' | 'states' | 'cost'>;

/** A state that fewer candidates reach may disappear from all of them by chance. */
const DEPENDABLE = 6;

/** A state counts once for each guard, because controllers and robots run different code. */
function goalsOf({ guard, states }: Candidate): string[] {
  return states.map((state) => `${guard} ${state}`);
}

/** Drops each seed that reaches no state of its own, starting with the most expensive per state. */
export function coverOf(candidates: readonly Candidate[]): Cover {
  const kept = new Set(candidates);
  const price = ({ cost, states }: Candidate): number => cost / states.length;
  for (const candidate of candidates.toSorted((a, b) => price(b) - price(a))) {
    kept.delete(candidate);
    const reached = new Set([...kept].flatMap(goalsOf));
    if (!goalsOf(candidate).every((goal) => reached.has(goal))) kept.add(candidate);
  }
  const visits = Map.groupBy(
    candidates.flatMap(({ states }) => states),
    (state) => state,
  );
  return {
    seeds: [...kept].map(({ seed }) => seed).sort((a, b) => a - b),
    states: [...visits]
      .flatMap(([state, { length }]) => (length >= DEPENDABLE ? state : []))
      .sort(),
  };
}

/**
 * Plays the cover's seeds. A change of timing gives a seed another run, so spare seeds follow
 * for as long as a state is missing. `play` returns the states that a seed reached.
 */
export function playCover(
  { seeds, states }: Cover,
  spares: readonly number[],
  play: (seed: number) => readonly string[],
): { missed: string[]; extraSeeds: number } {
  const missed = new Set(states);
  let played = 0;
  for (const seed of new Set([...seeds, ...spares])) {
    if (played >= seeds.length && missed.size === 0) break;
    for (const state of play(seed)) missed.delete(state);
    played += 1;
  }
  return { missed: [...missed], extraSeeds: played - seeds.length };
}
