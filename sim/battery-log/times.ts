/** Reads a log's time column, and puts its rows in order. */
import { plural } from '../../src/runtime/format.ts';
import { DATE_ORDERS, DAY_S, dayIn, numbersIn, timestampIn } from './cells.ts';
import type { Column } from './columns.ts';
import type { Notes } from './log.ts';
import { differences, highest, median, quantile, shareOf, sum } from './series.ts';

export interface Times {
  /** NaN for an unreadable cell. */
  readonly seconds: readonly number[];
  /** A `clock` wraps around. The other two without a date may restart, and `unitless` is a guess. */
  readonly kind: 'dated' | 'clock' | 'elapsed' | 'unitless';
}

const HOUR_S = 3600;
const UNITS = [
  [/^(ns|nanos(econds)?)$/, 1e-9],
  [/^([uµ]s|micros(econds)?)$/, 1e-6],
  [/^(ms|msecs?|millis(econds?)?)$/, 1e-3],
  [/^(s|sec(ond)?s?)$/, 1],
  [/^(m|min(ute)?[sn]?)$/, 60],
  [/^(h|hrs?|hours?)$/, HOUR_S],
  [/^(d|days?)$/, DAY_S],
] as const;

export function timesIn(cells: readonly string[], column: Column, notes: Notes): Times {
  return shareOf(column.examples, timestampIn) > 0.5
    ? timestampsIn(cells, column, notes)
    : countsIn(numbersIn(cells), column, notes);
}

function stepsOf(values: readonly number[]): number[] {
  return differences(values.filter(Number.isFinite)).filter((step) => step !== 0);
}

function countsIn(values: readonly number[], { words, label }: Column, notes: Notes): Times {
  const scaled = (unit: number, kind: Times['kind']): Times => ({
    seconds: values.map((value) => value * unit),
    kind,
  });
  const middle = median(values);
  const named = UNITS.find(([name]) => words.some((word) => name.test(word)))?.[1];
  const isUnixTime = (unit: number) => middle * unit > 9e8 && middle * unit < 5e9;
  const epoch = (named ? [named] : [1, 1e-3, 1e-6, 1e-9]).find(isUnixTime);
  if (epoch) return scaled(epoch, 'dated');
  if (named) return scaled(named, 'elapsed');
  const step = median(stepsOf(values).map(Math.abs));
  if (middle > 36_000 && middle < 70_000 && step < 0.05) {
    notes.assumed.push(`${label} counts days, as a spreadsheet does`);
    return scaled(DAY_S, 'dated');
  }
  const isMs = step >= 20 && quantile(values, 0.99) - quantile(values, 0.01) > 30 * DAY_S;
  notes.assumed.push(
    `${label} counts ${isMs ? 'milliseconds' : 'seconds'}; for another unit, use a header such as "time (min)"`,
  );
  return scaled(isMs ? 1e-3 : 1, 'unitless');
}

function timestampsIn(cells: readonly string[], column: Column, notes: Notes): Times {
  const stamps = cells.map(timestampIn);
  const dates = [...new Set(stamps.flatMap((stamp) => stamp?.date ?? []))];
  const days = daysOf(dates, notes);
  const isDated = shareOf(stamps, (stamp) => stamp?.date) > 0.5;
  const seconds = stamps.map((stamp) =>
    stamp ? DAY_S * days.get(stamp.date)! + stamp.seconds : Number.NaN,
  );
  if (isDated) return { seconds, kind: 'dated' };
  if (column.examples.every((cell) => /^\d+:\d\d$/.test(cell))) {
    if (column.words.includes('ss'))
      return { seconds: seconds.map((value) => value / 60), kind: 'clock' };
    notes.assumed.push(`${column.label} has hours and minutes; otherwise, name it "time (mm:ss)"`);
  }
  return { seconds, kind: 'clock' };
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

/** Returns the rows oldest first, on a clock that never runs backward. */
export function inOrder<Row extends { readonly seconds: number }>(
  rows: readonly Row[],
  kind: Times['kind'],
  notes: Notes,
): Row[] {
  const times = rows.map(({ seconds }) => seconds);
  const steps = stepsOf(times);
  const backward = shareOf(steps, (step) => step < 0);
  const sorted = (some: readonly Row[]) => some.toSorted((a, b) => a.seconds - b.seconds);
  if (backward > 0.2 && backward < 0.8) return sorted(rows);
  const usual = median(steps.map(Math.abs));
  const period = highest(times) < HOUR_S ? HOUR_S : DAY_S;
  let [offset, resets] = [0, 0];
  const continued = (backward > 0.5 ? rows.toReversed() : rows).map((row, at, all) => {
    const back = at === 0 ? 0 : all[at - 1]!.seconds - row.seconds;
    const endsSummerTime = back <= HOUR_S && back >= HOUR_S - 2 * usual;
    if (kind === 'clock' && back > period / 2 && back < period) offset += period;
    else if (back > 3 * usual && (kind !== 'dated' || endsSummerTime)) {
      offset += back + usual;
      resets += 1;
    }
    return offset === 0 ? row : { ...row, seconds: row.seconds + offset };
  });
  if (resets > 0)
    notes.assumed.push(
      `the clock was set back ${plural(resets, 'time')}, and the rows are in order`,
    );
  return sorted(continued);
}
