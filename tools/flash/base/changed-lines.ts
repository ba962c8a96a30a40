/** Compares two texts line by line. */

export interface ChangedLine {
  /** `-` is only in the first text, and `+` only in the second. */
  readonly sign: '-' | '+';
  /** The position in its own text, from 0. */
  readonly index: number;
}

/** Beyond this table size, everything between the first and the last change counts as changed. */
const MAX_CELLS = 4_000_000;

/** The lines outside a longest common subsequence, in reading order. */
export function changedLines(from: readonly string[], to: readonly string[]): ChangedLine[] {
  let [start, rows, columns] = [0, from.length, to.length];
  while (rows > 0 && columns > 0 && from[start] === to[start])
    [start, rows, columns] = [start + 1, rows - 1, columns - 1];
  while (rows > 0 && columns > 0 && from[start + rows - 1] === to[start + columns - 1])
    [rows, columns] = [rows - 1, columns - 1];
  const isAffordable = rows * columns <= MAX_CELLS;
  const isEqual = (row: number, column: number): boolean =>
    isAffordable && row < rows && column < columns && from[start + row] === to[start + column];
  const table = new Uint16Array(isAffordable ? (rows + 1) * (columns + 1) : 0);
  const common = (row: number, column: number): number => table[row * (columns + 1) + column] ?? 0;
  for (let row = rows - 1; isAffordable && row >= 0; row--)
    for (let column = columns - 1; column >= 0; column--)
      table[row * (columns + 1) + column] = isEqual(row, column)
        ? common(row + 1, column + 1) + 1
        : Math.max(common(row + 1, column), common(row, column + 1));
  const changed: ChangedLine[] = [];
  for (let row = 0, column = 0; row < rows || column < columns; ) {
    if (isEqual(row, column)) [row, column] = [row + 1, column + 1];
    else if (
      column === columns ||
      (row < rows && common(row + 1, column) >= common(row, column + 1))
    )
      changed.push({ sign: '-', index: start + row++ });
    else changed.push({ sign: '+', index: start + column++ });
  }
  return changed;
}
