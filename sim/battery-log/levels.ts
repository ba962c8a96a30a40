/**
 * Estimates the true levels between which each charge and discharge of a log ran. From these, it
 * makes the curves that the simulator plays, which are compact and run over all levels.
 */

import { WORKING_LEVELS } from '../../hardware/board/chemistry.ts';
import type { RecordedSample } from '../world/battery-recording.ts';
import type { PartKind } from './log.ts';
import type { Scale } from './pack.ts';
import { gaugeProgress, type Progress, voltageProgress } from './progress.ts';
import { highest, interpolate, lowest, median, quantile, withoutPeaks } from './series.ts';
import { DIRECTION, type Part } from './split.ts';

export interface LeveledPart extends Progress {
  readonly fromPercent: number;
  readonly toPercent: number;
}

/** A typical curve is only this accurate, so the log's extremes beyond these are empty and full. */
const EMPTY_BELOW = 8;
const FULL_ABOVE = 70;

export function gaugeLevels(parts: readonly Part[]): LeveledPart[] {
  return parts.map(gaugeProgress).map((part) => ({
    ...part,
    fromPercent: Math.min(100, part.samples[0]!.trend),
    toPercent: Math.min(100, part.samples.at(-1)!.trend),
  }));
}

/** A charger distorts the voltage, so a charge takes its levels from the discharges around it. */
export function voltageLevels(parts: readonly Part[], { working, lift }: Scale): LeveledPart[] {
  const all = parts.map(withoutRecovery).map(voltageProgress);
  const typical = (reading: number) => interpolate(working, WORKING_LEVELS, reading);
  const ends = all.map(endReadings);
  const top = typical(
    highest(ends.flatMap(([first], at) => (all[at]!.kind === 'discharge' && first) || [])),
  );
  const levelAt = (reading: number): number => {
    const level = typical(reading) * (top > FULL_ABOVE ? 100 / top : 1);
    return level < EMPTY_BELOW ? 0 : Math.min(100, level);
  };
  const isTurn = (at: number): boolean =>
    at > 0 &&
    at < parts.length &&
    parts[at]!.kind !== parts[at - 1]!.kind &&
    !parts[at]!.samples[0]!.followsGap;
  return all.map((part, at) => {
    const [first, last] = ends[at]!;
    if (part.kind === 'discharge')
      return { ...part, fromPercent: levelAt(first), toPercent: levelAt(last) };
    const unloaded = levelAt(last) === 100 ? last : last - lift;
    return {
      ...part,
      fromPercent: levelAt(isTurn(at) ? ends[at - 1]![1] : first - lift),
      toPercent: levelAt(isTurn(at + 1) ? ends[at + 1]![0] : unloaded),
    };
  });
}

/** A discharge may end with a rest, or with the first minutes of a charge. */
function withoutRecovery({ kind, samples }: Part): Part {
  if (kind === 'charge') return { kind, samples };
  const trend = samples.map((sample) => sample.trend);
  const low = lowest(trend.slice(Math.floor(0.9 * trend.length)));
  const limit = low + Math.max(0, quantile(trend, 0.75) - low) / 4;
  return {
    kind,
    samples: samples.slice(0, 1 + trend.findLastIndex((value) => value <= limit)),
  };
}

/** The very first and last readings may belong to a load peak, or to the part next to this one. */
function endReadings({ samples }: Progress): [first: number, last: number] {
  const trend = samples.map((sample) => sample.trend);
  const count = 1 + 2 * Math.min(10, Math.floor(trend.length / 100));
  return [median(trend.slice(0, count)), median(trend.slice(-count))];
}

/** The points that a part covers. They are negative if its level moves the wrong way. */
export function depthOf({ kind, fromPercent, toPercent }: LeveledPart): number {
  return DIRECTION[kind] * (toPercent - fromPercent);
}

export function ofKind(parts: readonly LeveledPart[], kind: PartKind): LeveledPart[] {
  return parts.filter((part) => part.kind === kind);
}

/** A saved scenario contains its curves. */
const MAX_SAMPLES = 1500;
export const ASSUMED_CHARGE_S = 90 * 60;

/** Beyond the part's ends, the level keeps its pace and the reading follows the typical curve. */
export function curveOf(part: LeveledPart, { working, percentOf }: Scale): RecordedSample[] {
  const { kind, samples, seconds, shares, fromPercent, toPercent } = part;
  const logged = samples.map(
    ({ reading }, at): RecordedSample => [
      seconds[at]!,
      fromPercent + shares[at]! * (toPercent - fromPercent),
      percentOf(reading),
    ],
  );
  const paceOver = (from: number, to: number): number =>
    (interpolate(shares, seconds, to) - interpolate(shares, seconds, from)) /
    (to - from) /
    depthOf(part);
  const typical = (level: number) => percentOf(interpolate(WORKING_LEVELS, working, level));
  const beyond = ([second, end, reading]: RecordedSample, side: number, pace: number) =>
    (kind === 'charge' ? WORKING_LEVELS : WORKING_LEVELS.toReversed()).flatMap(
      (level): RecordedSample[] => {
        const points = DIRECTION[kind] * (level - end);
        return side * points > 0
          ? [[second + points * pace, level, reading + typical(level) - typical(end)]]
          : [];
      },
    );
  // A charge slows down toward its end.
  const [early, late] =
    kind === 'charge' ? [paceOver(0, 0.5), paceOver(0.9, 1)] : [paceOver(0, 1), paceOver(0, 1)];
  return rounded([
    ...beyond(logged[0]!, -1, early),
    ...thinned(logged),
    ...beyond(logged.at(-1)!, 1, late),
  ]);
}

/** A charge at a constant rate, for a log that has none. */
export function assumedCharge(
  discharge: readonly RecordedSample[],
  { lift, percentOf }: Scale,
): RecordedSample[] {
  const levels = discharge.map(([, level]) => level).reverse();
  const readings = withoutPeaks(levels, discharge.map(([, , reading]) => reading).reverse(), 3);
  return rounded(
    Array.from({ length: 101 }, (_, level) => [
      (ASSUMED_CHARGE_S * level) / 100,
      level,
      interpolate(levels, readings, level) + percentOf(lift) - percentOf(0),
    ]),
  );
}

/** Keeps both sides of each step, so that a load peak keeps its depth and its length. */
function thinned(samples: readonly RecordedSample[], tolerance = 0.5): RecordedSample[] {
  let last = samples[0]!;
  const kept = samples.filter((sample, at) => {
    const differs = (other?: RecordedSample) =>
      !other || Math.abs(other[2] - sample[2]) > tolerance;
    const isKept =
      at === 0 || differs(last) || differs(samples[at + 1]) || Math.abs(sample[1] - last[1]) >= 1;
    if (isKept) last = sample;
    return isKept;
  });
  return kept.length <= MAX_SAMPLES ? kept : thinned(samples, 1.5 * tolerance);
}

/** Starts at second 0, and gives each sample a later time than the one before it. */
function rounded(samples: readonly RecordedSample[]): RecordedSample[] {
  const hundredths = (value: number) => Math.round(100 * value) / 100 + 0;
  let tenths = -1;
  return samples.map(([seconds, level, reading]) => {
    tenths = Math.max(tenths + 1, Math.round(10 * (seconds - samples[0]![0])));
    return [tenths / 10, hundredths(level), hundredths(reading)];
  });
}
