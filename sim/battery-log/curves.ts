/** Makes the curves that the simulator plays, which are compact and run over all levels. */

import { WORKING_LEVELS } from '../../hardware/board/chemistry.ts';
import type { RecordedSample } from '../world/battery-recording.ts';
import { depthOf, type LeveledPart } from './levels.ts';
import type { Scale } from './pack.ts';
import { interpolate, withoutPeaks } from './series.ts';
import { DIRECTION } from './split.ts';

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
