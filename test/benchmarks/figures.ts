/** Figures of a benchmark: the median of several runs, with the best and the worst. */

import { quantile } from '../../sim/report/statistics.ts';

export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly median: number;
  readonly min: number;
  readonly max: number;
  readonly runs: number;
}

/** One value for each run. */
export function figure(name: string, unit: string, values: readonly number[]): Figure {
  const sorted = [...values].sort((a, b) => a - b);
  return {
    name,
    unit,
    median: quantile(sorted, 0.5),
    min: sorted[0]!,
    max: sorted.at(-1)!,
    runs: values.length,
  };
}

export function table(figures: readonly Figure[]): string {
  const head = ['figure', 'median', 'min', 'max', 'unit', 'runs'];
  const rows = figures.map(({ name, unit, median, min, max, runs }) => [
    ...[name, short(median), short(min), short(max), unit, `${runs}`],
  ]);
  const widths = head.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => row[column]!.length)),
  );
  const isNumber = (column: number) => [1, 2, 3, 5].includes(column);
  const lines = [head, ...rows].map((row) =>
    row
      .map((cell, column) =>
        isNumber(column) ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!),
      )
      .join('  ')
      .trimEnd(),
  );
  return `${lines.join('\n')}\n`;
}

/** Three digits that say something. */
export function short(value: number): string {
  if (value === 0 || Number.isInteger(value)) return `${value}`;
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))));
  return value.toFixed(Math.min(digits, 4));
}
