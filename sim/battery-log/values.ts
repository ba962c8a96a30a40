/** Reads one robot's numbers from the table of a log, one column at a time. */

import { plural } from '../../src/common/format.ts';
import { sum } from '../../src/common/sum.ts';
import { DATE_ORDERS, DAY_S, dayIn, flagIn, numbersIn, quotedCell, timestampIn } from './cells.ts';
import { type Column, type Columns, columnsOf, isBlank, listed } from './columns.ts';
import { LogError, type LogSettings, type Notes } from './log.ts';
import { differences, highest, median, quantile, shareOf } from './series.ts';
import { type Table, tableIn } from './table.ts';

/** Each list has a value or NaN for every row, or is empty if the log has no such column. */
export interface Values {
  readonly columns: Columns;
  readonly notes: Notes;
  readonly times: Times;
  readonly readings: readonly number[];
  readonly voltages: readonly number[];
  readonly currents: readonly number[];
  readonly flags: readonly number[];
}

const MAX_VOLTS = 120;

export function valuesIn(text: string, settings: LogSettings): Values {
  const notes: Notes = { found: [], assumed: [] };
  const whole = tableIn(text);
  const columns = columnsOf(whole, settings, notes);
  const table = { ...whole, rows: rowsOfRobot(whole, columns.robot, settings) };
  const read = <T>(column: Column | undefined, parse: (cells: string[]) => T): T =>
    parse(column ? table.rows.map((row) => table.cellOf(row, column.index)) : []);
  const times = timesOf(table, columns, notes);
  requireReadable(
    table,
    columns.time,
    times.values,
    'a time such as 2025-03-01 14:05:00, or a number of seconds',
  );
  const readings = read(columns.reading, (cells) => readingsIn(cells, columns, notes));
  requireReadable(
    table,
    columns.reading,
    readings,
    columns.isVoltage ? 'the voltage in V or mV' : 'a percentage from 0 to 100',
  );
  const skipped = table.rows.filter((_, at) => Number.isNaN(times.values[at]! + readings[at]!));
  if (skipped.length > 0)
    notes.found.push(
      `${plural(skipped.length, 'row')} without a usable time or reading, first in line ${skipped[0]}`,
    );
  return {
    columns,
    notes,
    times,
    readings,
    voltages: read(columns.voltage, numbersIn),
    currents: read(columns.current, numbersIn),
    flags: read(columns.charging, flagsIn),
  };
}

function timesOf({ rows, cellOf }: Table, { time, date }: Columns, notes: Notes): Times {
  const stamps = rows.map((row) => {
    const [day, cell] = [date ? cellOf(row, date.index) : '', cellOf(row, time.index)];
    return cell.includes(day) ? cell : [day, cell].join(' ');
  });
  return shareOf(time.examples, timestampIn) > 0.5
    ? timestampsIn(stamps, time, notes)
    : { values: numbersIn(stamps), kind: 'counter' };
}

function rowsOfRobot(
  { rows, cellOf }: Table,
  column: Column | undefined,
  { robot }: LogSettings,
): readonly number[] {
  const idOf = (row: number): string => (column ? cellOf(row, column.index) : '');
  // The last line may have been cut within an ID.
  const ids = [...new Set(rows.slice(0, -1).map(idOf))].filter((id) => id !== '');
  const known = listed(ids.map(quotedCell));
  if (robot === undefined) {
    if (ids.length <= 1) return rows;
    const what = `${column!.label} names ${ids.length} robots: ${known}`;
    throw new LogError('several-robots', what, 'select one with robot=NAME');
  }
  const wanted = ids.find((id) => id === String(robot) || Number(id) === robot);
  if (wanted) return rows.filter((row) => idOf(row) === wanted);
  throw new LogError(
    'unknown-robot',
    `the log has no robot ${quotedCell(String(robot))}`,
    column
      ? `select one of ${known}`
      : 'name the column with the IDs "robot", or omit this setting',
  );
}

function requireReadable(
  { rows, cellOf }: Table,
  { index, label }: Column,
  values: readonly number[],
  expected: string,
): void {
  const bad = rows.filter((row, at) => Number.isNaN(values[at]) && !isBlank(cellOf(row, index)));
  if (bad.length <= values.filter(Number.isFinite).length / 2) return;
  const line = bad[0]!;
  const what = `cannot use ${plural(bad.length, 'cell')} of ${label}, such as ${quotedCell(cellOf(line, index))}`;
  throw new LogError('unreadable-cells', what, `write ${expected}`, line);
}

/** Sensors report a failure as 0 V, -1 % or 255 %. Such readings become NaN. */
function readingsIn(
  cells: readonly string[],
  { isVoltage, reading }: Columns,
  notes: Notes,
): number[] {
  const values = numbersIn(cells);
  const within = (divisor: number, low: number, high: number): number[] =>
    values.map((value) =>
      value / divisor >= low && value / divisor <= high ? value / divisor : Number.NaN,
    );
  if (isVoltage) {
    const middle = median(values.filter((value) => value > 0));
    const divisor = [1e6, 1e3].find((unit) => middle > unit) ?? 1;
    if (divisor > 1 && !reading.words.includes('mv'))
      notes.assumed.push(`${reading.label} is in ${divisor === 1e3 ? 'milli' : 'micro'}volts`);
    return within(divisor, middle / divisor / 2, Math.min(MAX_VOLTS, (1.6 * middle) / divisor));
  }
  const isFraction = quantile(values, 0.95) <= 1.05;
  if (isFraction) notes.assumed.push(`${reading.label} is a fraction, where 1 means 100 %`);
  // A formula that is not clamped exceeds 100 % on the charger.
  const percents = within(isFraction ? 0.01 : 1, 0, 200);
  const [before = 0, last = 0] = percents.slice(-2);
  const isCut = last < before / 5 && cells.at(-1)!.length < cells.at(-2)!.length && last > 0;
  return isCut ? percents.with(-1, Number.NaN) : percents;
}

/** A robot has many names for what it does away from the charger. */
function flagsIn(cells: readonly string[]): number[] {
  return cells.map((cell) => (isBlank(cell) ? Number.NaN : flagIn(cell) || -1));
}

/** A `clock` wraps around, and an `elapsed` time may restart. */
export type TimeKind = 'dated' | 'clock' | 'elapsed';

interface Times {
  /** Seconds, except for a `counter`, whose unit is not yet known. NaN for an unreadable cell. */
  readonly values: readonly number[];
  readonly kind: TimeKind | 'counter';
}

export const HOUR_S = 3600;

export function stepsOf(values: readonly number[]): number[] {
  return differences(values.filter(Number.isFinite)).filter((step) => step !== 0);
}

function timestampsIn(cells: readonly string[], column: Column, notes: Notes): Times {
  const known = new Map<string, string>();
  const timesOfDay: number[] = [];
  // Rows share the text of their date, to save memory.
  const dates = cells.map((cell) => {
    const stamp = timestampIn(cell);
    timesOfDay.push(stamp?.seconds ?? Number.NaN);
    return stamp ? known.getOrInsert(stamp.date, stamp.date) : '';
  });
  const days = daysOf([...known.keys()], notes);
  const isDated = shareOf(dates, Boolean) > 0.5;
  const seconds = dates.map((date, at) => DAY_S * (days.get(date) ?? 0) + timesOfDay[at]!);
  if (isDated) return { values: seconds, kind: 'dated' };
  if (column.examples.every((cell) => /^\d+:\d\d$/.test(cell))) {
    if (column.words.includes('ss'))
      return { values: seconds.map((value) => value / 60), kind: 'clock' };
    notes.assumed.push(`${column.label} has hours and minutes; otherwise, name it "time (mm:ss)"`);
  }
  return { values: seconds, kind: 'clock' };
}

/** The right order of day and month makes the most dates valid, and puts them closest together. */
function daysOf(dates: readonly string[], notes: Notes): Map<string, number> {
  const [best, next] = DATE_ORDERS.map((first) => {
    const days = dates.map((date) => dayIn(date, first));
    const valid = days.filter(Number.isFinite).length;
    return { first, days, valid, spread: sum(stepsOf(days).map(Math.abs)) };
  }).sort((a, b) => b.valid - a.valid || a.spread - b.spread);
  if (best!.valid === next!.valid && best!.spread < next!.spread)
    notes.assumed.push(`dates start with the ${best!.first}, which puts them closest together`);
  return new Map(dates.map((date, at) => [date, best!.days[at]!]));
}

/** The indexes of the readable times, oldest first, and all times on a clock that never runs backward. */
export function inOrder(
  logged: readonly number[],
  kind: TimeKind,
  notes: Notes,
): { rows: number[]; seconds: number[] } {
  const seconds = [...logged];
  const rows = [...logged.keys()].filter((row) => !Number.isNaN(logged[row]));
  const times = rows.map((row) => logged[row]!);
  const steps = stepsOf(times);
  const backward = shareOf(steps, (step) => step < 0);
  const sorted = () => ({ rows: rows.sort((a, b) => seconds[a]! - seconds[b]!), seconds });
  if (backward > 0.2 && backward < 0.8) return sorted();
  const usual = median(steps.map(Math.abs));
  const period = highest(times) < HOUR_S ? HOUR_S : DAY_S;
  let [offset, resets] = [0, 0];
  if (backward > 0.5) rows.reverse();
  for (const [at, row] of rows.entries()) {
    const back = at === 0 ? 0 : logged[rows[at - 1]!]! - logged[row]!;
    const endsSummerTime = back <= HOUR_S && back >= HOUR_S - 2 * usual;
    if (kind === 'clock' && back > period / 2 && back < period) offset += period;
    else if (back > 3 * usual && (kind !== 'dated' || endsSummerTime)) {
      offset += back + usual;
      resets += 1;
    }
    seconds[row]! += offset;
  }
  if (resets > 0)
    notes.assumed.push(
      `the clock was set back ${plural(resets, 'time')}, and the rows are in order`,
    );
  return sorted();
}
