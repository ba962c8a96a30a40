/** Entry point for running one scenario. */

export { Recording } from './recording.ts';
export { combineResults, Run, type RunResult } from './run.ts';
