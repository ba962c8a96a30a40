/** Reads a log's time column, and puts its rows in order. */

import { plural } from '../../src/common/format.ts';
import { sum } from '../../src/common/sum.ts';
import { DATE_ORDERS, DAY_S, dayIn, numbersIn, timestampIn } from './cells.ts';
import type { Column } from './columns.ts';
import type { Notes } from './log.ts';
import { differences, highest, median, shareOf } from './series.ts';

/** A `clock` wraps around, and an `elapsed` time may restart. */
export type TimeKind = 'dated' | 'clock' | 'elapsed';

export interface Times {
  /** Seconds, except for a `counter`, whose unit is not yet known. NaN for an unreadable cell. */
  readonly values: readonly number[];
  readonly kind: TimeKind | 'counter';
}

export const HOUR_S = 3600;

export function timesIn(cells: readonly string[], column: Column, notes: Notes): Times {
  return shareOf(column.examples, timestampIn) > 0.5
    ? timestampsIn(cells, column, notes)
    : { values: numbersIn(cells), kind: 'counter' };
}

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
    if (stamp && !known.has(stamp.date)) known.set(stamp.date, stamp.date);
    return stamp ? known.get(stamp.date)! : '';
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
