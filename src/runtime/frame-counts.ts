/**
 * Frame counters. They are indexed by wire kind number instead of by name, because a member counts
 * every frame that it hears.
 */
import { type ContentKind, kindNumber, kindOf } from '../wire/codec.ts';

/** Counts by kind or drop reason, for health data and reports. */
export interface FrameCounts {
  readonly sent: Record<string, number>;
  readonly heard: Record<string, number>;
  readonly dropped: Record<string, number>;
}

export function count(counts: number[], kind: ContentKind): void {
  const number = kindNumber(kind);
  counts[number] = (counts[number] ?? 0) + 1;
}

export function byKind(counts: readonly number[]): Record<string, number> {
  return Object.fromEntries(counts.flatMap((count, number) => [[kindOf(number)!, count]]));
}
