/** Statistics of long series, which are too long to be spread into `Math.max`. */

import { sum } from '../../src/common/sum.ts';

/** Ignores NaN, and returns it for an empty series. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = new Float64Array(values.filter((value) => !Number.isNaN(value))).sort();
  return sorted[Math.round(share * (sorted.length - 1))] ?? Number.NaN;
}

export const median = (values: readonly number[]): number => quantile(values, 0.5);
export const highest = (values: readonly number[]): number =>
  values.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
export const lowest = (values: readonly number[]): number =>
  values.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);

export function shareOf<T>(items: readonly T[], test: (item: T, at: number) => unknown): number {
  return items.filter(test).length / (items.length || 1);
}

export function differences(values: readonly number[]): number[] {
  return values.slice(1).map((value, at) => value - values[at]!);
}

export function runningSums(values: readonly number[]): number[] {
  let total = 0;
  return values.map((value) => {
    total += value;
    return total;
  });
}

const GOLDEN_RATIO = 0.618034;

/** At most `count` items from all over a list. An even stride could match a pattern in the rows. */
export function selection<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  const indexOf = (at: number) => ((at + ((at * GOLDEN_RATIO) % 1)) * items.length) / count;
  const indexes = new Set(Array.from({ length: count }, (_, at) => Math.floor(indexOf(at))));
  return [...indexes].map((index) => items[index]!);
}

/** The index of the first of the ascending values that reaches `value`, or else of the last. */
export function indexAt(values: readonly number[], value: number): number {
  let [low, high] = [0, values.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (values[middle]! < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Linear between the ascending `xs`, and constant beyond them. */
export function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const at = indexAt(xs, x);
  if (at === 0 || x >= xs[at]!) return ys[at]!;
  return ys[at - 1]! + ((ys[at]! - ys[at - 1]!) * (x - xs[at - 1]!)) / (xs[at]! - xs[at - 1]!);
}

const MAX_NEIGHBOURS = 10;

/** A moving median, which removes peaks that are shorter than `reach` and keeps steps. */
export function withoutPeaks(
  times: readonly number[],
  values: readonly number[],
  reach: number,
): number[] {
  return times.map((time, at) => {
    const near = Math.min(at - indexAt(times, time - reach), indexAt(times, time + reach) - at);
    const radius = Math.min(Math.max(1, near), at, times.length - 1 - at);
    const count = Math.min(radius, MAX_NEIGHBOURS);
    // Inserting in order is several times faster than sorting so few values.
    const window: number[] = [];
    for (let step = -count; step <= count; step += 1) {
      const value = values[at + Math.trunc((step * radius) / (count || 1))]!;
      let place = window.length;
      for (; place > 0 && window[place - 1]! > value; place -= 1)
        window[place] = window[place - 1]!;
      window[place] = value;
    }
    return window[count]!;
  });
}

/** Pearson's coefficient, which is NaN if either series is constant. */
export function correlation(xs: readonly number[], ys: readonly number[]): number {
  return covariance(xs, ys) / Math.sqrt(covariance(xs, xs) * covariance(ys, ys));
}

export const mean = (values: readonly number[]): number => sum(values) / values.length;
export const deviation = (values: readonly number[]): number =>
  Math.sqrt(covariance(values, values));

function covariance(xs: readonly number[], ys: readonly number[]): number {
  const [meanX, meanY] = [mean(xs), mean(ys)];
  return mean(xs.map((x, at) => (x - meanX) * (ys[at]! - meanY)));
}
