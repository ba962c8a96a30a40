/** Finds the table in the text of a log: its header and its rows. */
import Papa from 'papaparse';
import { formatCount } from '../../src/common/format.ts';
import { isDate, isNumber, meaningOf, quotedCell, timestampIn } from './cells.ts';
import { LogError, SHORTEN } from './log.ts';
import { highest, quantile, selection, shareOf } from './series.ts';

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

export interface Table {
  /** A column without a header has an empty name. */
  readonly names: readonly string[];
  /** The numbers of the lines with data. */
  readonly rows: readonly number[];
  /** Both split a row on demand, because all cells of a large log do not fit into memory. */
  cellsOf(row: number): string[];
  cellOf(row: number, column: number): string;
}

const MAX_LINES = 500_000;
const MAX_LINE_CHARACTERS = 10_000;
const MAX_CELL_CHARACTERS = 120;
const MAX_TITLE_ROWS = 500;
const SAMPLE_CHARACTERS = 20_000;
/** In order of preference, because commas and spaces also occur within cells. */
const SEPARATORS = ['\t', ';', '|', ',', ' '];
/** Joins the cells of a stored row. */
const JOINT = '\0';
const COMMENT = /^\s*(#|\/\/)+\s*/;
const UNIT = /^[[(]?(|-|%|m?[vasw]h?|sec|min|h|.?c|volts?|amps?)[\])]?$/i;

export function tableIn(text: string): Table {
  const lines = linesIn(text);
  const rawCellsOf = (row: number) => lines[row - 1]!.replace(COMMENT, '').split(JOINT);
  const cellsOf = (row: number) => rawCellsOf(row).map(cleaned);
  const parsed = (line: number): Row => ({ line, cells: cellsOf(line) });
  const all = lines.flatMap((line, at) => (/[^\s\0]/.test(line) ? at + 1 : []));
  const data = selection(all, 200)
    .map(parsed)
    .filter(({ cells }) => isData(cells));
  if (data.length === 0) throw noTable(selection(all, 200).map(parsed));
  const width = quantile(data.map(widthOf), 0.75);
  const { names, line } = headerIn(all.slice(0, MAX_TITLE_ROWS).map(parsed), width);
  const hasValue = (row: number) => rawCellsOf(row).some((cell) => isValue(cleaned(cell)));
  const rows = all.filter((row) => row > line && !COMMENT.test(lines[row - 1]!) && hasValue(row));
  if (names.length > 0 && width > names.length)
    throw new LogError(
      'extra-cells',
      `the header has ${names.length} columns, but the rows have ${width}`,
      'name every column; if numbers have decimal commas, separate the columns with semicolons',
      line,
    );
  return {
    names: names.length > 0 ? names : Array.from({ length: width }, () => ''),
    rows,
    cellsOf,
    cellOf: (row, column) => cleaned(rawCellsOf(row)[column] ?? ''),
  };
}

/** The joined cells of each line. A row with line breaks in a quoted cell counts as its first line. */
function linesIn(saved: string): string[] {
  const text = saved
    .replace(/\r{1,2}\n|\r/g, '\n')
    // A power cut leaves NULs in a log.
    .replace(/\0+/g, ' ')
    .replace(/([,;]) +"/g, '$1"');
  if (new RegExp(`^.{${MAX_LINE_CHARACTERS + 1}}`, 'm').test(text)) throw noTable([]);
  const lines: string[] = [];
  Papa.parse<string[]>(text, {
    delimiter: separatorOf(text),
    newline: '\n',
    // The fast mode would first split the whole text, however many lines it has.
    fastMode: false,
    step({ data, errors }) {
      const parts = data.join(JOINT).split('\n', MAX_LINES + 2);
      if (errors.length > 0 && parts[1])
        throw new LogError('no-table', 'a quote is not closed', 'remove it', lines.length + 1);
      for (const at of parts.keys()) lines.push(at === 0 ? parts.join(' ') : '');
      if (lines.length <= MAX_LINES + 1) return;
      const limit = `the log exceeds the limit of ${formatCount(MAX_LINES)} lines`;
      throw new LogError('too-large', limit, SHORTEN);
    },
  });
  return lines;
}

/** Papa Parse would guess from the first rows, which may be a title, and prefer decimal commas. */
function separatorOf(text: string): string {
  const rows = text.slice(-SAMPLE_CHARACTERS).match(/^(?!\s*(#|\/\/)).*\d.*$/gm) ?? [];
  const isUsed = (separator: string) => shareOf(rows, (row) => row.includes(separator)) >= 0.5;
  return SEPARATORS.find(isUsed) ?? ',';
}

function cleaned(cell: string): string {
  return cell
    .slice(0, MAX_CELL_CHARACTERS)
    .replace(/["\u00a0\u202f]/g, ' ')
    .replaceAll('\u2212', '-')
    .trim();
}

function noTable(rows: readonly Row[]): LogError {
  const filled = rows.filter(({ cells }) => cells.some((cell) => /\d/.test(cell)));
  const example = filled[filled.length >> 1];
  return new LogError(
    'no-table',
    example
      ? `${quotedCell(example.cells.join(','))} is not a row with a time and a reading`
      : 'the log has no readings',
    'save it as CSV, with a header such as time,voltage and rows such as 2025-03-01 14:05:00,12.4',
    example?.line ?? null,
  );
}

function isValue(cell: string): boolean {
  return isNumber(cell) || isDate(cell) || timestampIn(cell) !== null;
}

function isData(cells: readonly string[]): boolean {
  return cells.filter(isValue).length >= 2;
}

function widthOf({ cells }: Row): number {
  return cells.findLastIndex((cell) => cell !== '') + 1;
}

/** The header is the row above the data that has the most known names. Units may follow it. */
function headerIn(rows: readonly Row[], width: number): { names: string[]; line: number } {
  const start = rows.findIndex((_, at) => rows.slice(at, at + 5).every((row) => isData(row.cells)));
  const isUnits = (at: number) => rows[at]?.cells.every((cell) => UNIT.test(cell));
  const scores = rows.slice(0, start < 0 ? undefined : start).map((row) => {
    if (row.cells.some(isValue)) return 0;
    const known = row.cells.filter(meaningOf).length;
    if (widthOf(row) >= width) return 2 + known + known / widthOf(row);
    return known >= 2 ? known : 0;
  });
  if (highest(scores) <= 0) return { names: [], line: 0 };
  const best = scores.indexOf(highest(scores));
  const at = isUnits(best) && scores[best - 1] ? best - 1 : best;
  const units = isUnits(at + 1) ? rows[at + 1]!.cells : [];
  const { cells, line } = rows[at]!;
  return { names: cells.map((name, column) => `${name} ${units[column] ?? ''}`.trim()), line };
}
