/** Entry point for comparing Roost with other algorithms. */

export { candidates } from './baselines/election/candidates.ts';
export { contenders } from './baselines/exclusion/contenders.ts';
export { electionRows } from './election/compare.ts';
export { type Comparison, exclusionRows, usualSizes } from './exclusion/compare.ts';
export { EXPERIMENTS } from './experiments/experiments.ts';
export type { Medium, ProfileName, Topic } from './names.ts';
export { PROFILES, type Profile } from './profiles.ts';
export { type ElectionRow, type ExclusionRow, faultsWhere } from './rows.ts';
export { adviceFor, electionText, exclusionText, usualOf } from './text.ts';
