/**
 * Prepares the monitor's series for drawing: gaps, appending, grouping and aggregation.
 *
 * A response has one column of times and one column of values per series, all the same length. Most
 * values are `null` (no sample), because members report their batteries at different times.
 */
import type { HistoryGap, SeriesAnswer } from '../../view/wire.ts';
import { lookup } from '../lookup.ts';

/** As in uPlot, a line passes over `undefined`, and ends at `null`. */
export type Values = readonly (number | null | undefined)[];
type Series = Readonly<Record<string, Values>>;

export interface Columns {
  readonly atMs: readonly number[];
  readonly series: Series;
  /** The extremes that the points stand for. Both default to `series`. */
  readonly lowest?: Series | undefined;
  readonly highest?: Series | undefined;
  readonly gaps?: readonly HistoryGap[] | undefined;
}

export const NOTHING: Columns = { atMs: [], series: {} };

/** Robots report every 30 s. A line does not bridge more than three missing samples. */
const MAX_INTERVAL_MS = 105_000;
/** The monitor merges a range into at most this many points, and this many for all series together. */
const [MAX_POINTS, MAX_CELLS] = [2000, 100_000];

/** Decides whether a line may join the points at two times. `lengthMs` is that of the whole range. */
export function joiner(
  { series, gaps = [] }: Columns,
  lengthMs: number,
): (fromMs: number, toMs: number) => boolean {
  const points = Math.min(MAX_POINTS, MAX_CELLS / Object.keys(series).length);
  const maxMs = MAX_INTERVAL_MS + lengthMs / points;
  return (fromMs, toMs) =>
    toMs - fromMs <= maxMs && !gaps.some((gap) => fromMs <= gap.fromMs && gap.fromMs < toMs);
}

/**
 * Ends each line where nothing was measured, by adding a column of nulls if necessary. If the
 * columns are `sparse`, null means only that another series was sampled at that time.
 */
export function withBreaks(columns: Columns, lengthMs: number, isSparse: boolean): Columns {
  const joins = joiner(columns, lengthMs);
  const atMs: number[] = [];
  /** The index of each column in `columns`, or -1 for a break. */
  const sources: number[] = [];
  for (const [column, nowMs] of columns.atMs.entries()) {
    const beforeMs = columns.atMs[column - 1];
    if (beforeMs !== undefined && !joins(beforeMs, nowMs)) {
      atMs.push((beforeMs + nowMs) / 2);
      sources.push(-1);
    }
    atMs.push(nowMs);
    sources.push(column);
  }
  const isNear = joiner({ ...columns, gaps: [] }, lengthMs);
  const broken = (values: Values): Values => {
    const result = sources.map((source): Values[number] => values[source] ?? null);
    let last = -1;
    for (const [column, value] of isSparse ? result.entries() : []) {
      const isJoined = last >= 0 && sources[column] !== -1 && isNear(atMs[last]!, atMs[column]!);
      if (value === null && isJoined) result[column] = undefined;
      // Another series has the column between two samples that are too far apart.
      else if (value !== null && !isJoined && last >= 0) result.fill(null, last + 1, column);
      if (value !== null || !isJoined) last = value === null ? -1 : column;
    }
    return result;
  };
  return { ...columns, atMs, series: mapped(columns.series, broken) };
}

/** Repeats each value over the columns that its line passes. */
export function held(values: Values): (number | null)[] {
  let last: number | null = null;
  return values.map((value) => {
    if (value !== undefined) last = value;
    return last;
  });
}

/**
 * Appends new columns, which replace old ones where they overlap. Columns before `keepFromMs` are
 * dropped, so that a page left open for a month does not grow.
 */
export function appendColumns(before: Columns, next: SeriesAnswer, keepFromMs: number): Columns {
  const firstMs = next.atMs[0] ?? Number.POSITIVE_INFINITY;
  const from = firstColumn(before.atMs, keepFromMs);
  const to = firstColumn(before.atMs, firstMs);
  const ids = [...new Set([...Object.keys(before.series), ...Object.keys(next.series)])];
  const columnsOf = (all: Columns, part: 'series' | 'lowest' | 'highest', id: string): Values =>
    (all[part] ?? all.series)[id] ?? new Array<null>(all.atMs.length).fill(null);
  const joined = (part: 'series' | 'lowest' | 'highest'): Series =>
    Object.fromEntries(
      ids.map((id) => [
        id,
        [...columnsOf(before, part, id).slice(from, to), ...columnsOf(next, part, id)],
      ]),
    );
  const gaps = new Map(
    [...(before.gaps ?? []), ...(next.gaps ?? [])].map((gap) => [gap.fromMs, gap]),
  );
  return {
    atMs: [...before.atMs.slice(from, to), ...next.atMs],
    series: joined('series'),
    lowest: joined('lowest'),
    highest: joined('highest'),
    gaps: [...gaps.values()].filter(({ untilMs }) => (untilMs ?? keepFromMs) >= keepFromMs),
  };
}

/** The minimum, median and maximum at each time, over the series that have a value then. */
export function spreadOf(columns: Columns): Columns {
  const { atMs, series, lowest: lows = series, highest: highs = series } = columns;
  const all = Object.values(series).map(held);
  const lowest: (number | null)[] = [];
  const median: (number | null)[] = [];
  const highest: (number | null)[] = [];
  for (let column = 0; column < atMs.length; column += 1) {
    const known = all
      .map((values) => values[column] ?? null)
      .filter((value) => value !== null)
      .sort((a, b) => a - b);
    const middle = (known.length - 1) / 2;
    lowest.push(known[0] ?? null);
    highest.push(known.at(-1) ?? null);
    const [low, high] = [known[Math.floor(middle)], known[Math.ceil(middle)]];
    median.push(low === undefined || high === undefined ? null : (low + high) / 2);
  }
  return {
    atMs,
    series: { highest, median, lowest },
    lowest: { lowest: Object.values(lows).flat() },
    highest: { highest: Object.values(highs).flat() },
  };
}

/** Sums the series of each group; null where none of them has a value. */
export function groupedBy({ atMs, series }: Columns, groupOf: (id: string) => string): Columns {
  const sums: Record<string, (number | null)[]> = {};
  for (const [id, values] of Object.entries(series)) {
    const group = groupOf(id);
    sums[group] ??= new Array<number | null>(atMs.length).fill(null);
    const sum = sums[group];
    for (const [column, value] of values.entries()) {
      if (value != null) sum[column] = (sum[column] ?? 0) + value;
    }
  }
  return { atMs, series: sums };
}

/** Stacks each layer on the previous ones. A gap in all layers stays a gap. */
export function stacked(layers: readonly Values[]): Values[] {
  const columns = layers[0]?.length ?? 0;
  const known = Array.from({ length: columns }, (_, column) =>
    layers.some((values) => values[column] !== null),
  );
  const sums = new Array<number>(columns).fill(0);
  return layers.map((values) =>
    values.map((value, column) => {
      sums[column] = (sums[column] ?? 0) + (value ?? 0);
      return known[column] ? sums[column]! : null;
    }),
  );
}

export interface Figures {
  readonly last: number | null;
  readonly lowest: number | null;
  readonly highest: number | null;
}

export function figuresOf(columns: Columns, id: string): Figures {
  const known = (...parts: (Series | undefined)[]): number[] =>
    parts.flatMap((part) => lookup(part, id) ?? []).filter((value) => value != null);
  const { series, lowest, highest } = columns;
  const last = known(series).at(-1) ?? null;
  if (last === null) return { last, lowest: null, highest: null };
  return {
    last,
    lowest: known(series, lowest).reduce((a, b) => Math.min(a, b)),
    highest: known(series, highest).reduce((a, b) => Math.max(a, b)),
  };
}

/** The first column at or after a time. */
function firstColumn(atMs: readonly number[], fromMs: number): number {
  const found = atMs.findIndex((each) => each >= fromMs);
  return found === -1 ? atMs.length : found;
}

export function mapped<T, U>(record: Readonly<Record<string, T>>, change: (value: T) => U) {
  return Object.fromEntries(Object.entries(record).map(([id, value]) => [id, change(value)]));
}
