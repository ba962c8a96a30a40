/** Splits a log into charges and discharges: by its current, by its flag, or else by its shape. */
import { sum } from '../../src/common/sum.ts';
import type { PartKind, Sample } from './log.ts';
import {
  differences,
  highest,
  indexAt,
  lowest,
  median,
  quantile,
  runningSums,
  shareOf,
  withoutPeaks,
} from './series.ts';

export interface Part {
  readonly kind: PartKind;
  readonly samples: readonly Sample[];
}

export interface Split {
  readonly by: 'current' | 'flag' | 'shape';
  /** The current is negative, or the flag is off, during a charge. */
  readonly isInverted: boolean;
  readonly parts: readonly Part[];
}

/** The samples after `from`, up to and including `to`. */
interface Leg {
  readonly kind: PartKind;
  readonly from: number;
  readonly to: number;
}

export const DIRECTION = { charge: 1, discharge: -1 } as const;
/** A voltage has mostly settled this long after a change of load. */
export const SETTLE_S = 300;
/** Shares of the range of the readings: a turn, a real change, noise, and another battery. */
const SHARES = { turn: 0.12, change: 0.04, noise: 0.02, swap: 0.35 };

export function split(samples: readonly Sample[], isVoltage: boolean): Split {
  const shape = new Shape(samples, isVoltage);
  for (const by of ['current', 'flag'] as const) {
    const found = flowLegs(samples, by);
    if (found && (by === 'current' || !shape.hasOtherCharge(found.legs)))
      return { by, isInverted: found.isInverted, parts: shape.partsOf(found.legs) };
  }
  return { by: 'shape', isInverted: false, parts: shape.partsOf(shape.legs()) };
}

/** Null unless the column shows both directions. Braking and a flickering contact are too short. */
function flowLegs(samples: readonly Sample[], by: 'current' | 'flag') {
  if (shareOf(samples, (sample) => Number.isNaN(sample[by])) > 0.1) return null;
  const usual = quantile(
    samples.map((sample) => Math.abs(sample[by]) || Number.NaN),
    0.75,
  );
  const flows = samples.map((sample, at) =>
    at > 0 && !sample.followsGap && Math.abs(sample[by]) > SHARES.noise * usual
      ? sample[by] / usual
      : 0,
  );
  const change = (at: number, key: 'seconds' | 'reading') =>
    samples[at]![key] - samples[at - 1]![key];
  const isInverted =
    sum(flows.map((flow, at) => flow && Math.sign(flow) * change(at, 'reading'))) < 0;
  const total = runningSums(
    flows.map((flow, at) => flow && (isInverted ? -flow : flow) * change(at, 'seconds')),
  );
  const swings = legsOf(total, 0).map(({ from, to }) => Math.abs(total[to]! - total[from]!));
  const legs = legsOf(total, by === 'flag' ? Math.min(SETTLE_S, highest(swings) / 20) : SETTLE_S);
  return legs.length > 1 ? { legs, isInverted } : null;
}

/** Cuts a series wherever it turns back by more than `turn`. A plateau belongs to the leg before it. */
function legsOf(values: readonly number[], turn: number): Leg[] {
  const legs: Leg[] = [];
  let kind: PartKind | null = null;
  let [from, low, high] = [0, 0, 0];
  for (const [at, value] of values.entries()) {
    if (value <= values[low]!) low = at;
    if (value >= values[high]!) high = at;
    const rises: boolean = kind !== 'charge' && value - values[low]! > turn;
    const falls = kind !== 'discharge' && values[high]! - value > turn;
    if (!rises && !falls) continue;
    const to = rises ? low : high;
    if (kind) legs.push({ kind, from, to });
    kind = rises ? 'charge' : 'discharge';
    [from, low, high] = [to, at, at];
  }
  return kind ? [...legs, { kind, from, to: values.length - 1 }] : [];
}

function joined(legs: readonly Leg[]): Leg[] {
  const all: Leg[] = [];
  for (const leg of legs)
    all.push(all.at(-1)?.kind === leg.kind ? { ...all.pop()!, to: leg.to } : leg);
  return all;
}

class Shape {
  private readonly samples: readonly Sample[];
  private readonly times: number[];
  private readonly readings: number[];
  private readonly trend: number[];
  private readonly top: number;
  private readonly range: number;
  private readonly settleS: number;

  constructor(samples: readonly Sample[], isVoltage: boolean) {
    this.samples = samples;
    this.times = samples.map(({ seconds }) => seconds);
    this.readings = samples.map(({ reading }) => reading);
    this.settleS = isVoltage || !this.isSpedUp() ? SETTLE_S : 0;
    this.trend = withoutPeaks(this.times, this.readings, this.settleS / 2);
    this.top = highest(this.trend);
    this.range = Math.max(this.top - lowest(this.trend), isVoltage ? this.top / 20 : 40);
  }

  /** Demo robots finish a cycle in minutes: their level keeps moving fast in one direction. */
  private isSpedUp(): boolean {
    const seconds = differences(this.times);
    const rates = differences(this.readings).map((step, at) => step / seconds[at]!);
    const isFast = (rate: number, at: number) =>
      Math.abs(rate) > 30 / SETTLE_S && rate * rates[at + 1]! > 0;
    return shareOf(rates, isFast) > 0.4;
  }

  legs(): Leg[] {
    const turns = legsOf(this.trend, SHARES.turn * this.range);
    const charges = joined(
      turns.map((leg) => (this.isCharge(leg) ? leg : { ...leg, kind: 'discharge' })),
    );
    // A fall that does not continue is a charger's pause, or its next stage.
    const legs = joined(
      charges.map((leg, at) =>
        at === 0 || this.continues(leg) ? leg : { ...leg, kind: 'charge' },
      ),
    );
    const ends = legs.map((leg, at) => (legs[at + 1] ? this.endOf(leg, legs[at + 1]!) : leg.to));
    return legs.map(({ kind, from }, at) => ({ kind, from: ends[at - 1] ?? from, to: ends[at]! }));
  }

  /** A flag for the dock misses a charge by cable. */
  hasOtherCharge(flagged: readonly Leg[]): boolean {
    const { trend, range, samples } = this;
    const isUnflagged = ({ from, to }: Leg): boolean =>
      flagged.some((leg) => leg.kind === 'discharge' && leg.from <= from && to <= leg.to) &&
      !samples.slice(from, to + 1).some(({ followsGap }) => followsGap);
    return this.legs().some(
      (leg) => trend[leg.to]! - trend[leg.from]! > range / 2 && isUnflagged(leg),
    );
  }

  private after(at: number, seconds: number): number {
    return indexAt(this.times, this.times[at]! + seconds);
  }

  /** Whether the reading still moves after it has settled. */
  private continues({ kind, from, to }: Leg): boolean {
    const settled = this.trend.slice(this.after(from + 1, this.settleS), to + 1);
    const end = settled.lastIndexOf((kind === 'charge' ? highest : lowest)(settled));
    const steps = differences(settled.slice(0, end + 1)).map((step) => DIRECTION[kind] * step);
    return sum(steps) - Math.max(0, highest(steps)) > SHARES.change * this.range;
  }

  /** After a rest or a load peak, the reading returns to where it was as soon as the load does. */
  private isCharge(leg: Leg): boolean {
    const { trend, range } = this;
    if (leg.kind !== 'charge' || !this.continues(leg)) return false;
    if (trend[leg.to]! > this.top - SHARES.turn * range) return true;
    const later = trend[this.after(this.plateauEnd(leg.to, trend.length - 1), this.settleS)]!;
    return later - trend[leg.from]! > SHARES.change * range;
  }

  private plateauEnd(from: number, limit: number): number {
    const { trend, range } = this;
    let at = from;
    while (at < limit && Math.abs(trend[at + 1]! - trend[from]!) < SHARES.noise * range) at += 1;
    return at;
  }

  /** Noise blurs a turning point, but a charger makes a step when it starts or stops. */
  private endOf(leg: Leg, next: Leg): number {
    const edge = this.plateauEnd(leg.to, next.to);
    const first = Math.max(leg.from + 1, this.after(edge, -this.settleS) - 1);
    const near = this.readings.slice(first, Math.min(next.to, this.after(edge, this.settleS) + 2));
    const steps = differences(near).map((step) => DIRECTION[next.kind] * step);
    const isStep =
      highest(steps) > Math.max(SHARES.noise * this.range, 2 * median(steps.map(Math.abs)));
    // A pulsing charger makes several, and has started with the first.
    const least = highest(steps) / (next.kind === 'charge' ? 2 : 1);
    return isStep ? first + steps.findIndex((step) => step >= least) : leg.to;
  }

  partsOf(legs: readonly Leg[]): Part[] {
    return legs.flatMap((leg) => {
      const starts = [leg.from === 0 ? 0 : leg.from + 1];
      for (let at = leg.from + 2; at <= leg.to; at += 1)
        if (this.startsAnew(leg, at)) starts.push(at);
      return starts.flatMap((from, index) => {
        const to = starts[index + 1] ?? leg.to + 1;
        const trend = withoutPeaks(
          this.times.slice(from, to),
          this.readings.slice(from, to),
          this.settleS / 2,
        );
        const samples = this.samples.slice(from, to);
        for (const [at, sample] of samples.entries()) sample.trend = trend[at]!;
        return samples.length < 2 ? [] : { kind: leg.kind, samples };
      });
    });
  }

  /** The battery was swapped, or a gap hides a part of the other kind. */
  private startsAnew({ kind, from, to }: Leg, at: number): boolean {
    const { readings, trend } = this;
    const leap = this.range * (this.samples[at]!.followsGap ? SHARES.turn : SHARES.swap);
    const isLeap = (before: number, after: number) => DIRECTION[kind] * (before - after) > leap;
    if (!isLeap(readings[at - 1]!, readings[at]!)) return false;
    const before = (reach: number) =>
      trend[Math.max(from, this.after(at - 1, -reach * this.settleS) - 1)]!;
    const after = (reach: number) => trend[Math.min(to, this.after(at, reach * this.settleS) + 1)]!;
    return [0.1, 0.5, 1, 2, 3].every(
      (reach) => DIRECTION[kind] * (before(reach) - after(reach)) > leap / 2,
    );
  }
}
