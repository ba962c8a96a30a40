/** Measures how far a charge or discharge has come at each sample, without its rests and gaps. */
import { sum } from '../../src/common/sum.ts';
import type { Sample } from './log.ts';
import {
  differences,
  highest,
  indexAt,
  interpolate,
  lowest,
  median,
  quantile,
  runningSums,
  shareOf,
} from './series.ts';
import { DIRECTION, type Part } from './split.ts';

export interface Progress extends Part {
  /** For each sample, the time spent charging or working, and the share of the part that is done. */
  readonly seconds: readonly number[];
  readonly shares: readonly number[];
  readonly source: 'gauge' | 'current' | 'time';
}

const MIN_REST_S = 600;
/** A smaller share of the usual current is a rest, or a charger's trickle. */
const REST_SHARE = 0.04;
/** A robot whose gauge falls this many times slower than usual is not working. */
const REST_SLOWDOWN = 6;
/** A voltage is constant while it stays within this share of its range. */
const FLAT_SHARE = 0.015;

/** A fuel gauge is right whenever it first shows a value. */
export function gaugeProgress(part: Part): Progress {
  const { kind, samples } = part;
  const values = samples.map(({ trend }) => DIRECTION[kind] * trend);
  const all = [0];
  for (const [at, value] of values.entries()) if (value >= values[all.at(-1)!]! + 0.5) all.push(at);
  // The first value may have been reached at any earlier time.
  const marks = all.length > 3 ? all.slice(1) : all;
  const times = marks.map((at) => samples[at]!.seconds);
  const points = marks.map((at) => values[at]!);
  const gains = differences(points);
  const paces = differences(times).map((seconds, at) => seconds / gains[at]!);
  const [usual, slow] = [median(paces), quantile(paces, 0.7)];
  const active = runningSums([
    0,
    ...paces.map((pace, at) => {
      const hasGap = samples
        .slice(marks[at]! + 1, marks[at + 1]! + 1)
        .some((one) => one.followsGap);
      // A charge that slows down is tapering.
      const isRest = kind === 'discharge' && pace > REST_SLOWDOWN * slow;
      return gains[at]! * (isRest || hasGap ? Math.min(pace, usual) : pace);
    }),
  ]);
  const kept = samples.slice(marks[0], marks.at(-1)! + 1);
  return {
    kind,
    samples: kept,
    seconds: kept.map(({ seconds }) => interpolate(times, active, seconds)),
    shares: sharesOf(kept.map(({ seconds }) => interpolate(times, points, seconds))),
    source: 'gauge',
  };
}

/** A voltage says little about the level, so the current or else the time measures the progress. */
export function voltageProgress(part: Part): Progress {
  const { kind, samples } = part;
  const steps = stepsOf(part);
  const measured = measuredFlows(samples, steps);
  const flows = measured ?? (kind === 'charge' ? chargerFlows : workFlows)(samples, steps);
  const kept = activeIndexes(flows, steps);
  const total = (of: (at: number) => number) =>
    runningSums(kept.map((at, index) => index && of(at)));
  return {
    kind,
    samples: kept.map((at) => samples[at]!),
    seconds: total((at) => steps[at]!),
    shares: sharesOf(total((at) => steps[at]! * flows[at]!)),
    source: measured ? 'current' : 'time',
  };
}

/** Braking returns some charge, but a level in a recording never turns back. */
function sharesOf(amounts: readonly number[]): number[] {
  const [first = 0] = amounts;
  const total = highest(amounts) - first || 1;
  let share = 0;
  return amounts.map((amount) => {
    share = Math.max(share, (amount - first) / total);
    return share;
  });
}

/** The seconds before each sample. A gap counts as far as the reading has moved on at its pace. */
function stepsOf({ kind, samples }: Part): number[] {
  const steps = [0, ...differences(samples.map(({ seconds }) => seconds))];
  const moves = [0, ...differences(samples.map(({ trend }) => DIRECTION[kind] * trend))];
  const logged = (values: number[]) =>
    runningSums(values.map((value, at) => (samples[at]!.followsGap ? 0 : value)));
  const [times, moved] = [logged(steps), logged(moves)];
  const reach = times.at(-1)! / 10;
  return steps.map((step, at) => {
    if (!samples[at]!.followsGap) return step;
    const [from, to] = [indexAt(times, times[at]! - reach), indexAt(times, times[at]! + reach)];
    const needed = (moves[at]! * (times[to]! - times[from]!)) / (moved[to]! - moved[from]!);
    if (needed > step / 2 && step < times.at(-1)!) return step;
    return needed > 0 ? Math.min(needed, times.at(-1)!) : 0;
  });
}

/** As shares of the usual current. Null if the sensor does not see this direction. */
function measuredFlows(samples: readonly Sample[], steps: readonly number[]): number[] | null {
  const currents = samples.map(({ current }) => current || 0);
  const amounts = currents.map((current, at) => current * steps[at]!);
  const gross = sum(amounts.map(Math.abs));
  if (shareOf(currents, Boolean) < 0.1 || Math.abs(sum(amounts)) <= gross / 10) return null;
  // Weighting by the amount ignores long rests, and the logarithm keeps peaks from dominating.
  const logs = amounts.map(
    (amount, at) => amount && Math.abs(amount) * Math.log(Math.abs(currents[at]!)),
  );
  const usual = Math.sign(sum(amounts)) * Math.exp(sum(logs) / gross);
  return currents.map((current) => current / usual);
}

/** The current is constant until the voltage peaks, and then decays to a tenth. */
function chargerFlows(samples: readonly Sample[], steps: readonly number[]): number[] {
  const trend = samples.map((sample) => sample.trend);
  const times = runningSums(steps);
  const top = quantile(trend, 0.98);
  const isAtTop = (value: number) => value >= top - FLAT_SHARE * (top - Math.min(trend[0]!, top));
  const peakS = times[trend.findIndex(isAtTop)]!;
  // A robot may stay on the charger long after it is full.
  const taperS = Math.min(times[trend.findLastIndex(isAtTop)]! - peakS, Math.max(peakS, 7200));
  return times.map((time) => {
    if (time <= peakS) return 1;
    return time > peakS + taperS ? 0 : 0.1 ** ((time - peakS) / taperS);
  });
}

/** The load is constant, except where the voltage stays flat at its top or after a recovery. */
function workFlows(samples: readonly Sample[], steps: readonly number[]): number[] {
  const trend = samples.map((sample) => sample.trend);
  const times = runningSums(steps);
  const range = highest(trend) - lowest(trend);
  const band = FLAT_SHARE * range;
  const wellAbove = quantile(trend, 0.25) + range / 4;
  const longS = Math.max(3 * MIN_REST_S, times.at(-1)! / 8);
  const flows = trend.map(() => 1);
  let low = trend[0]!;
  for (let from = 0, to = 0; from < trend.length; from = to) {
    const value = trend[from]!;
    while (to < trend.length && Math.abs(trend[to]! - value) <= band) to += 1;
    // Before the work begins, a charger may hold the battery at its float voltage.
    const isFloating = times[from]! < longS && value > wellAbove;
    const isUnloaded = value > low + band || isFloating;
    if (isUnloaded && times[to - 1]! - times[from]! > longS)
      flows.fill(0, isFloating ? 0 : from, to);
    low = Math.min(low, trend[to - 1]!);
  }
  return flows;
}

/** Short stops are a part of the work, so only long ones and those at either end are left out. */
function activeIndexes(flows: readonly number[], steps: readonly number[]): number[] {
  const times = runningSums(steps);
  const active = flows.flatMap((flow, at) => (Math.abs(flow) > REST_SHARE ? at : []));
  return active.flatMap((at, index) => {
    const previous = active[index - 1];
    if (previous === undefined || times[at]! - times[previous]! > MIN_REST_S) return at;
    return Array.from({ length: at - previous }, (_, offset) => previous + 1 + offset);
  });
}
