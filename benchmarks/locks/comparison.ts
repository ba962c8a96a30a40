/** Figures of several systems side by side, as ratios to the first; tables in Markdown, aligned for a terminal. */

import { type Figure, short } from '../figures.ts';

export interface Column {
  readonly system: string;
  /** Those of all columns stand in the same order. The last ones may be missing. */
  readonly figures: readonly Figure[];
}

/** A row for each figure: medians, and in brackets how many times that of the first system. */
export function comparison([ours, ...others]: readonly [Column, ...Column[]]): string {
  const rows = ours.figures.map(({ name, unit, median }, at) => [
    unit === '1' ? name : `${name}, ${unit}`,
    short(median),
    ...others.map(({ figures }) => {
      const other = figures[at]?.median;
      return other === undefined ? '' : `${short(other)} (${ratio(other / median)})`;
    }),
  ]);
  return markdown([['', ours.system, ...others.map(({ system }) => system)], ...rows]);
}

/** Two digits say it. */
function ratio(value: number): string {
  return `${value >= 10 ? Math.round(value) : value.toPrecision(2)}×`;
}

/** The first row is the head. */
export function markdown([head, ...rows]: readonly (readonly string[])[]): string {
  const widths = head!.map((_, column) =>
    Math.max(3, ...[head!, ...rows].map((row) => row[column]!.length)),
  );
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |\n`;
  return [head!, widths.map((width) => '-'.repeat(width)), ...rows].map(line).join('');
}
