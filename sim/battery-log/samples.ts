/** Turns the rows of a log into one robot's samples, in order and in standard units. */
import { plural } from '../../src/runtime/format.ts';
import { flagIn, numbersIn, quotedCell } from './cells.ts';
import { type Column, type Columns, isBlank, listed } from './columns.ts';
import { LogError, type LogSettings, type Notes, type Sample } from './log.ts';
import { differences, median, quantile, shareOf } from './series.ts';
import type { Row } from './table.ts';
import { inOrder, type Times, timesIn } from './times.ts';

type Entry = Omit<Sample, 'followsGap'>;

const MIN_READINGS = 4;
const MIN_GAP_S = 600;
/** The simulator needs no finer resolution. */
const MIN_STEP_S = 0.9;
const MAX_VOLTS = 120;

export function rowsOfRobot(
  rows: readonly Row[],
  column: Column | undefined,
  { robot }: LogSettings,
): readonly Row[] {
  const idOf = ({ cells }: Row): string => (column && cells[column.index]) ?? '';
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

export function samplesOf(
  rows: readonly Row[],
  columns: Columns,
  notes: Notes,
): { samples: Sample[]; clock: Times['kind'] } {
  const cellsOf = (column?: Column) =>
    column ? rows.map(({ cells }) => cells[column.index] ?? '') : [];
  const dates = cellsOf(columns.date);
  const stamps = cellsOf(columns.time).map((cell, at) =>
    dates[at] && !cell.includes(dates[at]) ? `${dates[at]} ${cell}` : cell,
  );
  const times = timesIn(stamps, columns.time, notes);
  requireReadable(
    rows,
    columns.time,
    times.seconds,
    'a time such as 2025-03-01 14:05:00, or a number of seconds',
  );
  const readings = readingsIn(cellsOf(columns.reading), columns, notes);
  requireReadable(
    rows,
    columns.reading,
    readings,
    columns.isVoltage ? 'the voltage in V or mV' : 'a percentage from 0 to 100',
  );
  const currents = numbersIn(cellsOf(columns.current));
  const flags = flagsIn(cellsOf(columns.charging));
  const entries = times.seconds.map((seconds, at) => ({
    seconds,
    reading: readings[at]!,
    current: currents[at] ?? Number.NaN,
    flag: flags[at] ?? Number.NaN,
  }));
  const skipped = rows.filter((_, at) => Number.isNaN(times.seconds[at]! + readings[at]!));
  if (skipped.length > 0)
    notes.found.push(
      `${plural(skipped.length, 'row')} without a usable time or reading, first in line ${skipped[0]!.line}`,
    );
  const timed = entries.filter(({ seconds }) => !Number.isNaN(seconds));
  const ordered = filled(inOrder(timed, times.kind, notes));
  requireOneBattery(ordered, columns.reading);
  return { samples: withGaps(distinct(ordered, columns.time)), clock: times.kind };
}

function requireReadable(
  rows: readonly Row[],
  { index, label }: Column,
  values: readonly number[],
  expected: string,
): void {
  const bad = rows.filter(
    ({ cells }, at) => Number.isNaN(values[at]) && !isBlank(cells[index] ?? ''),
  );
  if (bad.length <= values.filter(Number.isFinite).length / 2) return;
  const { cells, line } = bad[0]!;
  const what = `cannot use ${plural(bad.length, 'cell')} of ${label}, such as ${quotedCell(cells[index]!)}`;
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

/** Some logs have a row for each sensor, or write a value only when it changes. */
function filled(entries: readonly Entry[]): Entry[] {
  let [current, flag] = [Number.NaN, Number.NaN];
  return entries.flatMap((entry) => {
    if (!Number.isNaN(entry.current)) current = entry.current;
    if (!Number.isNaN(entry.flag)) flag = entry.flag;
    return Number.isNaN(entry.reading) ? [] : { ...entry, current, flag };
  });
}

function requireOneBattery(entries: readonly Entry[], { label }: Column): void {
  const readings = entries.map(({ reading }) => reading);
  const leap = (quantile(readings, 0.99) - quantile(readings, 0.01)) / 8;
  const steps = differences(readings);
  const turns = shareOf(steps, (step, at) => Math.abs(step) > leap && step * steps[at + 1]! < 0);
  if (steps.length < 20 || turns < 0.45) return;
  // A changing load makes jumps too, but they are smaller and do not repeat every few rows.
  const changeOver = (rows: number): number =>
    median(readings.slice(rows).map((reading, at) => Math.abs(reading - readings[at]!)));
  const jump = changeOver(1);
  if (jump < 2 * leap && [2, 3, 4, 5, 6, 7, 8].every((rows) => changeOver(rows) > jump / 5)) return;
  throw new LogError(
    'several-robots',
    `${label} jumps up and down from row to row, so it shows several batteries, only noise, or only the ends of charges`,
    'log one battery at least every few minutes, or add a column "robot" and select one with robot=NAME',
  );
}

function distinct(entries: readonly Entry[], { label }: Column): Entry[] {
  const kept: Entry[] = [];
  for (const entry of entries)
    if (kept.length === 0 || entry.seconds - kept.at(-1)!.seconds >= MIN_STEP_S) kept.push(entry);
  if (kept.length >= MIN_READINGS) return kept;
  throw new LogError(
    'too-few-readings',
    `the log has only ${plural(kept.length, 'reading')} at different seconds of ${label}`,
    'log a whole discharge, and put the unit of elapsed times in the header, as in "time (h)"',
  );
}

function withGaps(entries: readonly Entry[]): Sample[] {
  const steps = differences(entries.map(({ seconds }) => seconds));
  const longest = Math.max(MIN_GAP_S, 5 * quantile(steps, 0.9));
  return entries.map((entry, at) => ({
    ...entry,
    seconds: entry.seconds - entries[0]!.seconds,
    followsGap: at > 0 && steps[at - 1]! > longest,
  }));
}
