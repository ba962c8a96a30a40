/** Entry point for the scenario type and its text form. */

export { formatExactDuration } from '../faults/duration.ts';
export { scenarioWith } from './defaults.ts';
export { memberIds, padAndCorridorIds, timingNumbers } from './scenario.ts';
export { failureComment, scenarioText } from './write.ts';
