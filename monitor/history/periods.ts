/**
 * Decides which readings of the wall clock were wrong, and what the time really was.
 *
 * A period lasts from one start of the monitor or step of the clock to the next. Its offset is the wall
 * clock minus the monitor's running time, which is monotonic and continues across restarts. Downtime
 * only increases the offset, so the offsets of correct periods never decrease.
 */

import type { RowIds } from './schema.ts';

export interface Period {
  readonly id: number;
  /** The id of the first period of the same monitor process. */
  readonly run: number;
  /** In running time. */
  readonly fromMs: number;
  untilMs: number;
  /** The offset that the clock had. */
  readonly clockOffsetMs: number;
  /** The offset with which the period's rows are stored. */
  offsetMs: number;
  /** The period's rows have ids above `afterIds`, up to and including `lastIds`. */
  readonly afterIds: RowIds;
  lastIds: RowIds;
  /** Stands for rows that a release without periods wrote. Their times are never changed. */
  readonly isImported?: true;
  /** A correction in progress: rows up to `doneIds` already have this offset. */
  move?: { readonly offsetMs: number; readonly doneIds: RowIds } | undefined;
}

/** A smaller difference between the two clocks is slewing, or a delay between reading them. */
export const STEP_MS = 2000;
/** A clock that has not been corrected within this much running time is taken to be right. */
export const TRUSTED_AFTER_MS = 86_400_000;
/** A clock that shows an earlier date has not been set. */
const EARLIEST_MS = Date.UTC(2020, 0);
/** A board without a real-time clock starts at its last saved time, and is set within this time. */
const SET_WITHIN_MS = 3_600_000;

/**
 * The right offset for each recent period. The last period is the current one. The result depends
 * only on the clock's readings, so a correction is undone if later readings contradict it.
 */
export function correctOffsets(periods: readonly Period[]): Map<Period, number> {
  const current = periods.at(-1)!;
  const anchorAt = periods.findLastIndex(
    (one) => one.isImported || (!isUnset(one) && one.fromMs <= current.untilMs - TRUSTED_AFTER_MS),
  );
  const anchor = periods[anchorAt];
  const recent = periods.slice(anchorAt + 1);
  const isBehind = (one: Period) =>
    isUnset(one) || (anchor !== undefined && one.clockOffsetMs < anchor.offsetMs - STEP_MS);
  if (recent.length === 0 || isBehind(current)) return new Map();
  const right = longestChain(
    recent.filter((one) => !isBehind(one) && !isExcursion(one, periods)),
  ).filter((one, index, chain) => !isBeforeClockWasSet(one, chain[index + 1]));
  return new Map(
    recent.map((one) => {
      const next = right.find(({ id }) => id >= one.id)!;
      const previous = right.findLast(({ id }) => id < one.id);
      // Within one process the running time is exact. Otherwise the downtime is unknown.
      const before = previous?.clockOffsetMs ?? anchor?.offsetMs;
      const isLikeNext = next.run === one.run || before === undefined;
      return [one, isLikeNext ? next.clockOffsetMs : before];
    }),
  );
}

function isUnset({ fromMs, clockOffsetMs }: Period): boolean {
  return fromMs + clockOffsetMs < EARLIEST_MS;
}

function lengthOf({ fromMs, untilMs }: Period): number {
  return untilMs - fromMs;
}

function agree(one: Period, other: Period): boolean {
  return Math.abs(one.clockOffsetMs - other.clockOffsetMs) <= STEP_MS;
}

/** The clock stepped away and returned, and the latest reading of that process is not this one. */
function isExcursion(period: Period, periods: readonly Period[]): boolean {
  const run = periods.filter((one) => one.run === period.run);
  const last = run.at(-1)!;
  return !agree(period, last) && run.some((one) => one.id < period.id && agree(one, last));
}

/** A process's short first period, after which the clock stepped forward and stayed there. */
function isBeforeClockWasSet(period: Period, next: Period | undefined): boolean {
  if (period.id !== period.run || next?.run !== period.run) return false;
  return lengthOf(period) < Math.min(SET_WITHIN_MS, lengthOf(next));
}

/** The longest-lasting selection that ends with the last period and never goes back in time. */
function longestChain(periods: readonly Period[]): readonly Period[] {
  const chains: { readonly periods: readonly Period[]; readonly lengthMs: number }[] = [];
  for (const period of periods) {
    let best: (typeof chains)[number] = { periods: [], lengthMs: 0 };
    for (const chain of chains) {
      const fits = chain.periods.at(-1)!.clockOffsetMs <= period.clockOffsetMs + STEP_MS;
      if (fits && chain.lengthMs >= best.lengthMs) best = chain;
    }
    chains.push({ periods: [...best.periods, period], lengthMs: best.lengthMs + lengthOf(period) });
  }
  return chains.at(-1)!.periods;
}
