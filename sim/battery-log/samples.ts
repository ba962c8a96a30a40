/** Turns the values of a log into samples, in order and at most one a second. */
import { plural } from '../../src/common/format.ts';
import { type Clock, SPECIFY_UNIT } from './clock.ts';
import type { Column } from './columns.ts';
import { LogError, type Notes, type Sample } from './log.ts';
import { differences, median, quantile, shareOf } from './series.ts';
import { inOrder } from './times.ts';
import type { Values } from './values.ts';

const MIN_READINGS = 4;
const MIN_GAP_S = 600;
/** The simulator needs no finer resolution. */
const MIN_STEP_S = 0.9;
const PLOT_STRETCHES = 4000;

export function samplesOf(values: Values, { unitS, kind }: Clock, notes: Notes): Sample[] {
  const { columns, times, readings } = values;
  const { rows, seconds } = inOrder(
    times.values.map((value) => value * unitS),
    kind,
    notes,
  );
  const [currents, flags] = [filled(values.currents, rows), filled(values.flags, rows)];
  const usable = rows.filter((row) => !Number.isNaN(readings[row]));
  requireOneBattery(
    usable.map((row) => readings[row]!),
    columns.reading,
  );
  const kept = distinct(usable, seconds, columns.time);
  const steps = differences(kept.map((row) => seconds[row]!));
  const longest = Math.max(MIN_GAP_S, 5 * quantile(steps, 0.9));
  return kept.map((row, at) => ({
    seconds: seconds[row]! - seconds[kept[0]!]!,
    reading: readings[row]!,
    current: currents[row] ?? Number.NaN,
    flag: flags[row] ?? Number.NaN,
    followsGap: at > 0 && steps[at - 1]! > longest,
    row,
    trend: readings[row]!,
  }));
}

/** The extremes of each short stretch, and its first gap. Every robot of a fleet may have a log. */
export function outlineOf(samples: readonly Sample[]): Sample[] {
  const stretchS = samples.at(-1)!.seconds / PLOT_STRETCHES;
  const stretches = Map.groupBy(samples, ({ seconds }) => Math.floor(seconds / stretchS));
  return [...stretches.values()].flatMap((stretch) => {
    const sorted = stretch.toSorted((a, b) => a.reading - b.reading);
    const kept = [sorted[0], sorted.at(-1), stretch.find(({ followsGap }) => followsGap)];
    return stretch.filter((sample) => kept.includes(sample));
  });
}

/** Some logs have a row for each sensor, or write a value only when it changes. */
function filled(values: readonly number[], rows: readonly number[]): number[] {
  const all = [...values];
  for (const [at, row] of rows.entries())
    if (at > 0 && Number.isNaN(all[row])) all[row] = all[rows[at - 1]!]!;
  return all;
}

function requireOneBattery(readings: readonly number[], { label }: Column): void {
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

function distinct(
  rows: readonly number[],
  seconds: readonly number[],
  { label }: Column,
): number[] {
  const kept: number[] = [];
  for (const row of rows)
    if (kept.length === 0 || seconds[row]! - seconds[kept.at(-1)!]! >= MIN_STEP_S) kept.push(row);
  if (kept.length >= MIN_READINGS) return kept;
  throw new LogError(
    'too-few-readings',
    `the log has only ${plural(kept.length, 'reading')} at different seconds of ${label}`,
    `log a whole discharge, or ${SPECIFY_UNIT}`,
  );
}
