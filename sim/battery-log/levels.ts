/** Estimates the true levels between which each charge and discharge of a log ran. */

import { WORKING_LEVELS } from '../../hardware/board/chemistry.ts';
import type { PartKind } from './log.ts';
import type { Scale } from './pack.ts';
import { gaugeProgress, type Progress, voltageProgress } from './progress.ts';
import { highest, interpolate, lowest, median, quantile } from './series.ts';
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
