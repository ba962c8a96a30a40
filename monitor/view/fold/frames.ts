/** Computes the increase in a member's frame counters, which reset when the member restarts. */

import { sum } from '../../../src/common/sum.ts';
import type { Reported } from '../telemetry.ts';

export interface CounterIncrease {
  /** Sent, by kind. */
  readonly sent: ReadonlyMap<string, number>;
  /** Received frames that were sealed with a different key. */
  readonly misfits: number;
  /** Received frames that were accepted. */
  readonly taken: number;
}

type Counts = Readonly<Record<string, number>>;

/** Drop reasons that indicate a different key (docs/inside/wire.md, dropped frames). */
const KEY_MISMATCH_REASONS: ReadonlySet<string> = new Set(['foreign', 'unknown-key', 'forged']);
const NONE: Counts = {};

/** Null if there are no earlier counters. */
export function increaseOf(
  before: Reported<'frames'> | null,
  after: Reported<'frames'>,
): CounterIncrease | null {
  if (!before) return null;
  const isNew =
    hasShrunk(before.sent ?? NONE, after.sent ?? NONE) ||
    hasShrunk(before.heard ?? NONE, after.heard ?? NONE);
  const sent = new Map<string, number>();
  for (const [kind, count] of Object.entries(after.sent ?? NONE)) {
    const grown = count - (isNew ? 0 : countOf(before.sent, kind));
    if (grown > 0) sent.set(kind, grown);
  }
  let misfits = 0;
  for (const reason of KEY_MISMATCH_REASONS)
    misfits += Math.max(
      0,
      countOf(after.dropped, reason) - (isNew ? 0 : countOf(before.dropped, reason)),
    );
  const total = (counts: Counts = NONE) => sum(Object.values(counts));
  const taken = total(after.heard) - (isNew ? 0 : total(before.heard));
  return { sent, misfits, taken };
}

function countOf(counts: Counts | undefined, key: string): number {
  return counts !== undefined && Object.hasOwn(counts, key) ? counts[key]! : 0;
}

function hasShrunk(before: Counts, after: Counts): boolean {
  return Object.entries(before).some(([kind, count]) => countOf(after, kind) < count);
}
