/** Entry point for the exhaustive search of event orders. */

export { type Bounds, DEFAULT_BOUNDS } from './bounds.ts';
export { type RoundResult, searchRound } from './explore.ts';
export { ROUNDS, type Round } from './rounds.ts';
export type { Progress } from './search.ts';
