/** Entry point for replaying recorded traces. */

export { changesOf } from './compare.ts';
export type { Difference } from './incarnation-replay.ts';
export { readLine } from './line.ts';
export { linesOf } from './lines.ts';
export { TraceError } from './trace-error.ts';
export { type ReplayResult, TraceReplay } from './trace-replay.ts';
