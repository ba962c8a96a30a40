/** Plain-text tables for terminals and for code blocks in the docs. */
import { alignColumns } from '../../src/common/format.ts';

export type Cell = string | number | null;

/** Numeric columns are right-aligned and rounded to three significant digits. Null is a dash. */
export function columns(head: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const isNumber = head.map((_, column) => rows.some((row) => typeof row[column] === 'number'));
  const lines = [head, ...rows.map((row) => row.map(cellText))];
  return alignColumns(lines, (column) => isNumber[column]!).join('\n');
}

function cellText(cell: Cell): string {
  if (cell === null) return '-';
  return typeof cell === 'number' ? threeDigits(cell) : cell;
}

/** 0.0123, 4.53, 871, 261,000. */
export function threeDigits(value: number): string {
  return Number(value.toPrecision(3)).toLocaleString('en', { maximumSignificantDigits: 3 });
}
