/**
 * Recognizes a percentage that is computed from a voltage. Their correlation is no evidence, because
 * the true level falls with the voltage too. The percentage must follow it where a charge would not.
 */
import type { Sample } from './log.ts';
import { gaugeProgress } from './progress.ts';
import {
  correlation,
  deviation,
  differences,
  indexAt,
  interpolate,
  mean,
  median,
  quantile,
  shareOf,
} from './series.ts';
import type { Part } from './split.ts';

const JUMP_S = 120;
const MIN_JUMP_POINTS = 4;
const MIN_RECOVERIES = 10;
const STRETCHES = 16;
/** Under a steady load, the pace of a true level varies by a smaller share. */
const MIN_UNEVENNESS = 0.15;
const MIN_CORRELATION = { pace: 0.8, level: 0.9995 };

/** A true level under a changing load can also give `weak` evidence. */
export type VoltageEvidence = 'strong' | 'weak' | 'none';

/** `voltages` are by row, in any unit, and may be empty. */
export function voltageEvidence(
  parts: readonly Part[],
  voltages: readonly number[],
): VoltageEvidence {
  const jumps = jumpsOnCharger(parts);
  if (median(jumps) > MIN_JUMP_POINTS) return 'strong';
  const voltageOf = ({ row }: Sample): number => voltages[row] ?? Number.NaN;
  // A formula is usually clamped.
  const isTelling = (one: Sample) => voltageOf(one) > 0 && one.reading > 0 && one.reading !== 100;
  const discharges = parts
    .filter(({ kind }) => kind === 'discharge')
    .map(({ samples }) => samples.filter(isTelling))
    .filter(({ length }) => length >= 2 * STRETCHES);
  const mostly = (test: typeof recoversWithVoltage): boolean =>
    shareOf(discharges, (one) => test(one, voltageOf)) > 0.5;
  if (mostly(recoversWithVoltage)) return 'strong';
  // A charge without a jump outweighs the pace.
  return jumps.length === 0 && mostly(fallsAtPaceOfVoltage) ? 'weak' : 'none';
}

type VoltageOf = (sample: Sample) => number;

/** The percentage rises again after a load, and never moves against the voltage. */
function recoversWithVoltage(samples: readonly Sample[], voltageOf: VoltageOf): boolean {
  const points = differences(samples.map(({ reading }) => reading));
  const volts = differences(samples.map(voltageOf));
  return [1, -1].every((sign) => {
    const moves = volts.filter((_, at) => sign * points[at]! > 0);
    return moves.length >= MIN_RECOVERIES && shareOf(moves, (move) => sign * move > 0) > 0.95;
  });
}

/** A filtered percentage never recovers, but it falls as unevenly as the voltage does. */
function fallsAtPaceOfVoltage(all: readonly Sample[], voltageOf: VoltageOf): boolean {
  const { samples, seconds } = gaugeProgress({ kind: 'discharge', samples: all });
  const stretches = [
    ...Map.groupBy(samples, (_, at) =>
      Math.floor((STRETCHES * seconds[at]!) / (seconds.at(-1)! + 1)),
    ).values(),
  ];
  const means = (of: (sample: Sample) => number) => stretches.map((one) => mean(one.map(of)));
  const [points, volts] = [means(({ reading }) => reading), means(voltageOf)];
  const falls = differences(points);
  const currents = means(({ current }) => Math.abs(current));
  const loads = falls.map((_, at) => currents[at]! + currents[at + 1]!);
  const isDueToLoad = -correlation(falls, loads) > MIN_CORRELATION.pace;
  return (
    stretches.length === STRETCHES &&
    deviation(falls) > -MIN_UNEVENNESS * mean(falls) &&
    correlation(falls, differences(volts)) > MIN_CORRELATION.pace &&
    correlation(points, volts) > MIN_CORRELATION.level &&
    !isDueToLoad
  );
}

/** The points by which the percentage jumps at the start of each charge. */
function jumpsOnCharger(parts: readonly Part[]): number[] {
  return parts.flatMap(({ kind, samples }, at) => {
    const before = parts[at - 1];
    if (kind !== 'charge' || before?.kind !== 'discharge' || samples[0]!.followsGap) return [];

    const start = median(before.samples.slice(-3).map(({ reading }) => reading));
    // A flag may be set while the robot is still driving to the charger.
    const last =
      samples[samples.findIndex(({ trend }) => trend > start + 1) - 1] ?? before.samples.at(-1)!;
    const times = samples.map(({ seconds }) => seconds - last.seconds);
    const trend = samples.map((sample) => sample.trend);
    const soonS = times[indexAt(times, JUMP_S)]!;
    if (3 * soonS > times.at(-1)!) return [];
    const [soon, later] = [interpolate(times, trend, soonS), interpolate(times, trend, 3 * soonS)];
    const steps = differences(before.samples.map(({ reading }) => reading)).filter(Boolean);
    const resolution = quantile(steps.map(Math.abs), 0.25);
    return soon - start - (later - soon) / 2 - resolution;
  });
}
