/** Imports the text of a battery log, and notes what it found and what it had to assume. */

import { plural } from '../../src/common/format.ts';
import type { BatteryRecording } from '../world/battery-recording.ts';
import { type Clock, readWithClock, SPECIFY_UNIT } from './clock.ts';
import type { Column, Columns } from './columns.ts';
import { voltageEvidence } from './gauge.ts';
import {
  assumedCharge,
  curveOf,
  depthOf,
  gaugeLevels,
  type LeveledPart,
  ofKind,
  voltageLevels,
} from './levels.ts';
import {
  type BatteryLog,
  LogError,
  type LogPart,
  type LogSettings,
  type Notes,
  type PartKind,
  type Sample,
} from './log.ts';
import { packOf, percentScale, type Scale, voltageScale } from './pack.ts';
import { voltageProgress } from './progress.ts';
import {
  differences,
  highest,
  interpolate,
  median,
  quantile,
  selection,
  shareOf,
} from './series.ts';
import { SETTLE_S, type Split, split } from './split.ts';
import { gaugeTexts, levelTexts, partsTexts, readingsText } from './texts.ts';
import { inOrder, type Values, valuesIn } from './values.ts';

const MIN_DEPTH_POINTS = 10;
/** A voltage recovers by nearly this much without a charger. */
const MIN_VOLTAGE_CHARGE_POINTS = 20;
/** The simulator plays this many parts of each kind, from those that are nearly the deepest. */
const MAX_USED = 4;
const DEEP_SHARE = 0.75;

/** `file` only names the log. Throws LogError. */
export function importLog(text: string, file: string, settings: LogSettings = {}): BatteryLog {
  const values = valuesIn(text, settings);
  return readWithClock(values, settings.timeUnit, (clock) => logOf(values, clock, file, settings));
}

function logOf(values: Values, clock: Clock, file: string, settings: LogSettings): BatteryLog {
  const { columns, voltages } = values;
  const notes = structuredClone(values.notes);
  const samples = samplesOf(values, clock, notes);
  const found = split(samples, columns.isVoltage);
  const durationS = samples.at(-1)!.seconds;
  requireDischarge(found.parts, samples, columns);
  const pack = columns.isVoltage ? packOf(found.parts.map(voltageProgress), settings) : null;
  const known = pack ? true : settings.followsVoltage;
  const evidence = known === undefined ? voltageEvidence(found.parts, voltages) : 'none';
  const followsVoltage = known ?? evidence === 'strong';
  const scale = pack ? voltageScale(pack) : percentScale(followsVoltage);
  const parts = (
    followsVoltage ? voltageLevels(found.parts, scale) : gaugeLevels(found.parts)
  ).filter((part) => isUsable(part, pack !== null));
  requireDischarge(parts, samples, columns);
  const used = [...deepest(parts, 'discharge'), ...deepest(parts, 'charge')];
  const recording = { ...curvesOf(used, scale), followsVoltage };
  const summary = {
    file,
    readings: samples.length,
    durationMs: Math.round(1000 * durationS),
    pack,
    workingVolts: pack && workingVoltsOf(parts),
    parts: parts.map((part) => ({ ...extentOf(part), isUsed: used.includes(part) })),
    found: [
      readingsText(samples, columns),
      ...notes.found,
      ...partsTexts(parts, used, found, columns),
    ],
    assumed: [...notes.assumed, ...gaugeTexts(pack, followsVoltage, evidence), ...levelTexts(used)],
  };
  const hasSensor =
    found.by === 'current' || (found.by === 'flag' && columns.charging!.meaning !== 'docked');
  return {
    summary,
    recording,
    hasSensor,
    isGaugeDoubtful: evidence === 'weak',
    samples: outlineOf(samples),
  };
}

function isUsable(part: LeveledPart, isVoltage: boolean): boolean {
  const points = isVoltage && part.kind === 'charge' ? MIN_VOLTAGE_CHARGE_POINTS : MIN_DEPTH_POINTS;
  return depthOf(part) >= points && part.seconds.at(-1)! > (isVoltage ? SETTLE_S : 0);
}

function requireDischarge(
  parts: Split['parts'],
  samples: readonly Sample[],
  columns: Columns,
): void {
  if (parts.some(({ kind }) => kind === 'discharge')) return;
  throw new LogError(
    'no-discharge',
    `found no discharge of at least ${MIN_DEPTH_POINTS} % in ${readingsText(samples, columns)}`,
    `log the robot while it works from full to nearly empty${columns.isVoltage ? ', or describe an unusual pack with chemistry=NAME and cells=NUMBER' : ''}`,
  );
}

function deepest(parts: readonly LeveledPart[], kind: PartKind): readonly LeveledPart[] {
  const depth = DEEP_SHARE * highest(ofKind(parts, kind).map(depthOf));
  return selection(
    ofKind(parts, kind).filter((part) => depthOf(part) >= depth),
    MAX_USED,
  );
}

function curvesOf(
  used: readonly LeveledPart[],
  scale: Scale,
): Omit<BatteryRecording, 'followsVoltage'> {
  const discharges = ofKind(used, 'discharge').map((part) => curveOf(part, scale));
  const charges = ofKind(used, 'charge').map((part) => curveOf(part, scale));
  return {
    charges: charges.length > 0 ? charges : [assumedCharge(discharges[0]!, scale)],
    discharges,
  };
}

function extentOf({ kind, samples, fromPercent, toPercent }: LeveledPart): Omit<LogPart, 'isUsed'> {
  return {
    kind,
    fromMs: Math.round(1000 * samples[0]!.seconds),
    toMs: Math.round(1000 * samples.at(-1)!.seconds),
    fromPercent: Math.round(fromPercent),
    toPercent: Math.round(toPercent),
  };
}

const MIN_READINGS = 4;
const MIN_GAP_S = 600;
/** The simulator needs no finer resolution. */
const MIN_STEP_S = 0.9;
const PLOT_STRETCHES = 4000;

function samplesOf(values: Values, { unitS, kind }: Clock, notes: Notes): Sample[] {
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
function outlineOf(samples: readonly Sample[]): Sample[] {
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

const AFTER_S = 300;
/** A discharge from a lower level gives too low a value, which would make the robot read high. */
const MIN_START_PERCENT = 97;

/** Returns null if no discharge starts full. The highest of several values errs on the safe side. */
function workingVoltsOf(parts: readonly LeveledPart[]): number | null {
  const volts = ofKind(parts, 'discharge')
    .filter(({ fromPercent }) => fromPercent >= MIN_START_PERCENT)
    .map(({ seconds, samples }) =>
      interpolate(
        seconds,
        samples.map(({ trend }) => trend),
        AFTER_S,
      ),
    );
  return volts.length > 0 ? Number(highest(volts).toFixed(2)) : null;
}
