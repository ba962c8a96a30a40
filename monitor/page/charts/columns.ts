/**
 * Prepares the monitor's series for drawing: forward fill, appending, grouping and aggregation.
 *
 * A response has one column of times and one column of values per series, all the same length. Most
 * values are `null` (no sample), because members report their batteries at different times.
 */
import type { SeriesAnswer } from '../../view/wire.ts';

export type Values = readonly (number | null)[];

export interface Columns {
  readonly atMs: readonly number[];
  readonly series: Readonly<Record<string, Values>>;
}

export const NOTHING: Columns = { atMs: [], series: {} };

/** Members report at least every 30 s. After three times that, a value counts as unknown. */
const HOLDS_MS = 90_000;

/** Fills gaps with the previous value until it expires. `bucketMs` is the width of one point. */
export function fillForward({ atMs, series }: Columns, bucketMs: number): Columns {
  const holdsMs = Math.max(HOLDS_MS, 3 * bucketMs);
  const hold = (values: Values): Values => {
    let last: number | null = null;
    let lastMs = 0;
    return values.map((value, column) => {
      const now = atMs[column]!;
      if (value !== null) {
        last = value;
        lastMs = now;
        return value;
      }
      return now - lastMs <= holdsMs ? last : null;
    });
  };
  return { atMs, series: mapped(series, hold) };
}

/**
 * Appends new columns, which replace old ones where they overlap. Columns before `keepFromMs` are
 * dropped, so that a page left open for a month does not grow.
 */
export function appendColumns(before: Columns, next: SeriesAnswer, keepFromMs: number): Columns {
  const firstMs = next.atMs[0] ?? Number.POSITIVE_INFINITY;
  const from = firstColumn(before.atMs, keepFromMs);
  const to = firstColumn(before.atMs, firstMs);
  const ids = new Set([...Object.keys(before.series), ...Object.keys(next.series)]);
  const columnsOf = (values: Values | undefined, count: number): Values =>
    values ?? new Array<null>(count).fill(null);
  const series = [...ids].map((id): [string, Values] => [
    id,
    [
      ...columnsOf(before.series[id], before.atMs.length).slice(from, to),
      ...columnsOf(next.series[id], next.atMs.length),
    ],
  ]);
  return {
    atMs: [...before.atMs.slice(from, to), ...next.atMs],
    series: Object.fromEntries(series),
  };
}

/** The minimum, median and maximum at each time, over the series that have a value then. */
export function spreadOf({ atMs, series }: Columns): Columns {
  const all = Object.values(series);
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
  return { atMs, series: { highest, median, lowest } };
}

/** Sums the series of each group; null where none of them has a value. */
export function groupedBy({ atMs, series }: Columns, groupOf: (id: string) => string): Columns {
  const sums: Record<string, (number | null)[]> = {};
  for (const [id, values] of Object.entries(series)) {
    const group = groupOf(id);
    sums[group] ??= new Array<number | null>(atMs.length).fill(null);
    const sum = sums[group];
    for (const [column, value] of values.entries()) {
      if (value !== null) sum[column] = (sum[column] ?? 0) + value;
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

export function figuresOf(values: Values): Figures {
  let last: number | null = null;
  let lowest: number | null = null;
  let highest: number | null = null;
  for (const value of values) {
    if (value === null) continue;
    last = value;
    lowest = Math.min(lowest ?? value, value);
    highest = Math.max(highest ?? value, value);
  }
  return { last, lowest, highest };
}

/** The first column at or after a time. */
function firstColumn(atMs: readonly number[], fromMs: number): number {
  const found = atMs.findIndex((each) => each >= fromMs);
  return found === -1 ? atMs.length : found;
}

function mapped<T, U>(record: Readonly<Record<string, T>>, change: (value: T) => U) {
  return Object.fromEntries(Object.entries(record).map(([id, value]) => [id, change(value)]));
}
