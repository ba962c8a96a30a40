/** Entry point for replaying recorded traces. */

export { changesOf } from './compare.ts';
export type { Difference } from './incarnation-replay.ts';
export { linesOf, readLine, TraceError } from './lines.ts';
export { type ReplayResult, TraceReplay } from './trace-replay.ts';
