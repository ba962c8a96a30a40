/** Figures of several systems side by side, as ratios to the first; tables in Markdown, aligned for a terminal. */

import { type Figure, short } from '../figures.ts';

export interface Column {
  readonly system: string;
  /** Those of all columns stand in the same order. The last ones may be missing. */
  readonly figures: readonly Figure[];
}

/** A row for each figure: medians, and in brackets how many times that of the first system. */
export function comparison([ours, ...others]: readonly [Column, ...Column[]]): string {
  const longest = others.reduce(
    (all, { figures }) => (figures.length > all.length ? figures : all),
    ours.figures,
  );
  const rows = longest.map(({ name, unit }, at) => {
    const own = ours.figures[at]?.median;
    return [
      unit === '1' ? name : `${name}, ${unit}`,
      own === undefined ? '' : short(own),
      ...others.map(({ figures }) => {
        const other = figures[at]?.median;
        if (other === undefined) return '';
        return own === undefined ? short(other) : `${short(other)} (${ratio(other / own)})`;
      }),
    ];
  });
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
