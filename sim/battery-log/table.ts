/** Finds the table in the text of a log: its separator, its header and its rows. */
import Papa from 'papaparse';
import { formatCount } from '../../src/runtime/format.ts';
import { isDate, isNumber, quotedCell, timestampIn } from './cells.ts';
import { LogError, SHORTEN } from './log.ts';
import { meaningOf } from './names.ts';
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
  /** Both parse on demand, because all cells of a large log do not fit into memory. */
  cellsOf(row: number): string[];
  cellOf(row: number, column: number): string;
}

const MAX_LINES = 500_000;
const MAX_LINE_CHARACTERS = 10_000;
const MAX_CELL_CHARACTERS = 120;
const MAX_TITLE_ROWS = 500;
/** In order of preference, because commas and spaces also occur within cells. */
const SEPARATORS = ['\t', ';', '|', ',', ' '];
const COMMENT = /^\s*(#|\/\/)+\s*/;
const UNIT = /^[[(]?(|-|%|m?[vasw]h?|sec|min|h|.?c|volts?|amps?)[\])]?$/i;
/** Spaces that do not end a cell: before a unit, and between a date and its time. */
const INNER_SPACE =
  / (?=[[(])|(?<=\d) (?=(%|m?[vas]|[ap]m)( |$))|(?<=\d[-./]\d\d?[-./]\d{1,4}) (?=\d\d?:)|(?<=^date) (?=time)/gi;

export function tableIn(text: string): Table {
  const lines = text.split(/\r{0,2}\n|\r/, MAX_LINES + 2);
  if (lines.length > MAX_LINES + 1)
    throw new LogError(
      'too-large',
      `the log exceeds the limit of ${formatCount(MAX_LINES)} lines`,
      SHORTEN,
    );
  const split = rawSplitter(separatorOf(lines));
  const rawCellsOf = (row: number) => split(lines[row - 1]!.replace(COMMENT, ''));
  const cellsOf = (row: number) => rawCellsOf(row).map(cleaned);
  const parsed = (line: number): Row => ({ line, cells: cellsOf(line) });
  const all = lines.flatMap((line, at) => (/[^\s,;]/.test(line) ? at + 1 : []));
  const data = selection(all, 200)
    .map(parsed)
    .filter(({ cells }) => isData(cells));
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

/** Each line is parsed separately, so that a stray quote cannot swallow the following ones. */
function rawSplitter(delimiter: string): (line: string) => string[] {
  const parser = new Papa.Parser({ delimiter, newline: '\n' });
  return (whole) => {
    const line = whole.slice(0, MAX_LINE_CHARACTERS).replaceAll('\u2212', '-');
    const text =
      delimiter === ' '
        ? line.trim().replace(/\s+/g, ' ').replace(INNER_SPACE, '\u00a0')
        : line.replace(/([,;]) +"/g, '$1"');
    return text.includes('"')
      ? (parser.parse(text, 0, false).data[0] ?? [])
      : text.split(delimiter);
  };
}

function cleaned(cell: string): string {
  return cell
    .slice(0, MAX_CELL_CHARACTERS)
    .replace(/["\0\u00a0\u202f]/g, ' ')
    .trim();
}

function splitter(delimiter: string): (line: string) => string[] {
  const split = rawSplitter(delimiter);
  return (line) => split(line).map(cleaned);
}

function separatorOf(lines: readonly string[]): string {
  const filled = lines.filter((line) => /\d/.test(line) && !COMMENT.test(line));
  const tried = selection(filled, 200);
  const declared = /^"?sep=([^"])/i.exec(lines[0]!)?.[1];
  const separators = declared ? [declared, ...SEPARATORS] : SEPARATORS;
  const shares = separators.map((one) => shareOf(tried.map(splitter(one)), isData));
  const likely = separators.filter((_, at) => shares[at]! > Math.max(0.1, highest(shares) / 2));
  // Between spaces, a comma that only ever occurs within numbers is a decimal comma.
  const isWhole = (cell: string) => /^-?\d+,\d+[%V]?$/.test(cell) || !/,(\S|$)/.test(cell);
  const hasDecimalCommas =
    likely.includes(' ') &&
    shareOf(tried.map(splitter(' ')), (cells) => cells.every(isWhole)) > 0.9;
  const found = likely.find((one) => one !== ',' || !hasDecimalCommas);
  if (found) return found;
  const example = tried[tried.length >> 1];
  throw new LogError(
    'no-table',
    example
      ? `${quotedCell(example)} is not a row with a time and a reading`
      : 'the log has no readings',
    'save it as CSV, with a header such as time,voltage and rows such as 2025-03-01 14:05:00,12.4',
    example ? lines.indexOf(example) + 1 : null,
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
