/** Entry point for comparing Roost with other algorithms. */

export { candidates } from './baselines/election/candidates.ts';
export { contenders } from './baselines/exclusion/contenders.ts';
export { electionRows } from './election/compare.ts';
export { electionText } from './election/text.ts';
export { adviceFor } from './exclusion/advice.ts';
export { type Comparison, exclusionRows, usualSizes } from './exclusion/compare.ts';
export { exclusionText, usualOf } from './exclusion/text.ts';
export { EXPERIMENTS } from './experiments/experiments.ts';
export type { Medium, ProfileName, Topic } from './names.ts';
export { PROFILES, type Profile } from './profiles.ts';
export { type ElectionRow, type ExclusionRow, faultsWhere } from './rows.ts';
