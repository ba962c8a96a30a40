/** Learns from whole charges how much work a time on the pad adds. Each result corrects that time. */
import type { PadIndex } from '../../protocol/index.ts';
import { SETTLE_MS } from '../charging/levels.ts';
import type { FullLevel, Stop } from './full-level.ts';
import { JUMP, SAME_LEVEL, SUDDEN } from './gauge.ts';
import type { GaugeKind } from './gauge-kind.ts';
import type { Learned } from './learned.ts';
import type { Rates } from './rates.ts';
import type { Cycle, Settling } from './settling.ts';
import type { WorkCurve } from './work-curve.ts';

interface Parts {
  readonly full: FullLevel;
  readonly curve: WorkCurve;
  readonly kind: GaugeKind;
  readonly rates: Rates;
  readonly settleMs: number;
}

/** A finished charge, measured against what was known of the full level before it. */
interface Review extends Readonly<Pick<FullLevel, 'top' | 'limit' | 'stop'>> {
  readonly cycle: Cycle;
  /** In percent of a full battery's work. */
  readonly gained: number;
  readonly planned: number;
  readonly mayBeFull: boolean;
  /** The charge was meant to fill the battery. */
  readonly isTest: boolean;
}

/** The time for a percent: half an hour for a usual charge at first, and at most two days in all. */
const PERCENT_MS = { assumed: 27_000, max: 20 * 60_000 } as const;
/** The current falls evenly in the last `span` percent of a battery, down to `min` of its maximum. */
const TAPER = { span: 25, min: 0.2 } as const;
/** A stay counts as longer than another from this factor on. */
const LONGER = 1.25;
/** One result may come from a sag, which bounds its factor on the time, and its weight if in doubt. */
const CHANGE = { min: 1 / 3, maxIfProven: 2, weight: 0.7 } as const;

/** A stay grows to the time of so many points at the fastest pace: a multiple of its gain, or a few more. */
const REACH = { factor: 4, points: 28 } as const;

/** The time to charge from empty, in multiples of the time for the first percent. */
export function effortTo(percent: number): number {
  const { span, min } = TAPER;
  const room = (100 - percent) / span;
  if (room >= 1) return percent;
  return 100 - span * (Math.log(Math.max(room, min)) + Math.min(1, room / min));
}

export class TimeEstimate {
  /** See `Learned`. */
  timedMs: Readonly<Record<string, number>>;
  fastestMs: number | undefined;
  /** By pad: the last charge ended as expected. */
  readonly isProven: boolean[] = [];
  /** The first guess for a test program. See `Ramp`. */
  rampMs: number | null = null;
  /** The charges in a row that have filled the battery. */
  private fulls = 0;
  private last: Cycle | null = null;
  private readonly parts: Parts;

  constructor(parts: Parts, learned?: Learned) {
    this.parts = parts;
    this.timedMs = learned?.timedMs ?? {};
    this.fastestMs = learned?.fastestMs;
  }

  get isKnown(): boolean {
    return 'last' in this.timedMs;
  }

  /** A voltage that settles ten times as fast as a real one belongs to an accelerated simulation. */
  private get assumedMs(): number {
    const { kind, settleMs } = this.parts;
    const share = settleMs / SETTLE_MS;
    return PERCENT_MS.assumed * (kind.followsVoltage && share <= 1 / 10 ? share : 1);
  }

  /** The time in which the full current adds one percent. */
  percentMs(pad: PadIndex | 'last'): number {
    const { pointMs, recent } = this.parts.rates;
    const { charging, blind } = pointMs;
    const shownMs = this.parts.kind.followsVoltage ? undefined : (charging ?? blind);
    // A test program's battery is fast in both directions. A few quick points are only a sag.
    const fastMs = recent.working.samples >= JUMP ? 3 * pointMs.working! : PERCENT_MS.assumed;
    const guessMs = shownMs ?? this.rampMs ?? Math.min(this.assumedMs, fastMs);
    return Math.min(this.timedMs[pad] ?? this.timedMs.last ?? guessMs, PERCENT_MS.max);
  }

  /** A charge to beyond the top goes on a little longer, to show whether the battery takes more. */
  chargeMs(pad: PadIndex | 'last', from: number, to: number): number {
    const { full } = this.parts;
    const isTest = to > full.top;
    // A limit that is in doubt gets the whole taper, however high the charge begins.
    const latest = isTest && (full.limit === null || full.stop) ? 100 - TAPER.span : 100;
    const start = Math.min(latest, full.percentAt(from));
    const effort = effortTo(isTest ? 100 + SAME_LEVEL : full.percentAt(to)) - effortTo(start);
    return Math.ceil(Math.max(0, effort) * this.percentMs(pad));
  }

  learnRamp({ charge, isEven }: Settling, { to, isReal }: { to: number; isReal: boolean }): void {
    const { from, offset, ramp, jump } = charge;
    // A voltage that settles slowly looks like a ramp too, but loses that gain again.
    const isGained = isEven || to - from >= ramp.points - SAME_LEVEL;
    if (isReal) this.rampMs = null;
    else if (!offset && jump >= JUMP && isGained) this.rampMs = ramp.pointMs;
  }

  learn(pad: PadIndex, cycle: Cycle, atMs: number): void {
    const review = this.review(cycle);
    const { gained, planned, isTest, limit } = review;
    if (gained < SAME_LEVEL && !review.mayBeFull) {
      this.isProven[pad] = false;
      this.rampMs = null;
      return;
    }
    const isFull = this.noteLevelReached(pad, review, atMs);
    this.fulls = isFull && limit ? this.fulls + 1 : 0;
    const isTooSmall = (cycle.isTimed ? planned : gained) < JUMP || cycle.ms === 0;
    if (isTooSmall) return;
    const isFullTest = cycle.isTimed && isTest && isFull;
    const factor = isFullTest ? this.factorIfFull(pad, review) : this.factorOtherwise(pad, review);
    this.correct(pad, Math.min(factor, this.boundOf(pad, cycle)));
    this.isProven[pad] ||= isFullTest;
  }

  private review(cycle: Cycle): Review {
    const { full } = this.parts;
    const { from, to, expected, hasStopped } = cycle;
    const { top, limit, stop } = full;
    return {
      cycle,
      top,
      limit,
      stop,
      gained: full.percentAt(to) - full.percentAt(from),
      planned: full.percentAt(expected) - full.percentAt(from),
      mayBeFull: hasStopped || full.mayBeFullAt(to),
      isTest: expected >= top - 1,
    };
  }

  /** Returns whether the battery was full. */
  private noteLevelReached(pad: PadIndex, review: Review, atMs: number): boolean {
    const { cycle, gained, planned, mayBeFull, isTest, stop } = review;
    const { from, to, ms } = cycle;
    const isShort = gained < planned - 1 && planned > 2 * JUMP;
    const isStop = cycle.isSettled && (isTest || isShort) && (mayBeFull || gained >= JUMP);
    const gain = { pointMs: ms / Math.max(1, to - from), ms };
    // Two short charges may end at one level by chance, so the pace must differ by more than noise.
    const duePoints = ms / (stop?.gain ?? gain).pointMs;
    const isLonger = isTest
      ? cycle.hasStopped || this.hasOutlastedTaper(pad, gain)
      : duePoints > Math.max(LONGER * (to - from), to - from + JUMP);
    return this.parts.full.noteResult({ from, percent: to, atMs, gain, isTest, isStop, isLonger });
  }

  private hasOutlastedTaper(pad: PadIndex, { ms, pointMs }: NonNullable<Stop['gain']>): boolean {
    return ms >= 2 * TAPER.span * this.percentMs(pad) && pointMs > LONGER * (this.fastestMs ?? 0);
  }

  /** The factor on the time after a charge that was meant to fill the battery, and did. */
  private factorIfFull(pad: PadIndex, review: Review): number {
    const { cycle, top, limit } = review;
    // Example: the limit seemed to be 85 %, but the battery reached 93 %, so it may take more yet.
    if (cycle.to > top + SUDDEN) return LONGER;
    const slowness = this.slowness(pad, cycle);
    if (!this.hasBoughtNoMore(review)) return Math.min(1, LONGER * slowness);
    // A flat curve can hide a shortfall, so a much shorter stay is tried only if this one costs much work.
    const costsMuchWork = 4 * this.percentMs(pad) > (this.parts.curve.meanMs ?? 0);
    if (slowness >= 1 && costsMuchWork) return LONGER ** -1.5;
    return Math.min(limit ? 1 : 1 / LONGER, LONGER * slowness);
  }

  /** Example: 60 minutes ended at 88 %, and so did 100 minutes. The longer stay was too long. */
  private hasBoughtNoMore({ cycle, top, limit, stop }: Review): boolean {
    const { to, ms, hasPlateau } = cycle;
    if (limit) return this.fulls > 1 && to > top - 1 && hasPlateau;
    return stop !== null && to <= stop.percent + 1 && ms > LONGER ** 2 * (stop.gain?.ms ?? 0);
  }

  private factorOtherwise(pad: PadIndex, review: Review): number {
    const { cycle, top, gained, planned, mayBeFull, isTest } = review;
    const slowness = this.slowness(pad, cycle);
    // The battery may have been full for most of the stay, so the time grows only a little.
    if (cycle.isTimed && isTest && mayBeFull) return Math.max(1, Math.min(slowness, LONGER ** 2));
    // Example: two charges to 80 % have both filled the battery, so the time is far too long.
    if (this.fulls > 1) return Math.min(slowness, LONGER ** -2);
    if (!cycle.isTimed || isTest || !this.isKnown) return slowness;
    // The real taper is anything from none to the assumed one, and a near miss may be noise.
    const mean = Math.sqrt((slowness * planned) / Math.max(gained, SUDDEN));
    const isNearMiss = gained > planned - SUDDEN && cycle.to < top - 1;
    return isNearMiss ? mean ** CHANGE.weight : mean;
  }

  /** The largest factor on the time. A stay that has bought little for its length was not too short. */
  private boundOf(pad: PadIndex, cycle: Cycle): number {
    const { from, to, ms, isTimed, isRising } = cycle;
    const { full, kind } = this.parts;
    const { last, fastestMs = Number.POSITIVE_INFINITY } = this;
    const gain = Math.max(1, to - from);
    const pointMs = ms / gain;
    const hasFallen = !!last && ms < LONGER * last.ms && to < last.to - JUMP;
    const isPoor = (level = 100): boolean => level < full.highest - 2 * JUMP;
    const hasSlowed = isRising || hasFallen || isPoor(to);
    // A cold battery's voltage also reads lower, so only a second poor result shows the new pace.
    const isRepeated = isPoor(to) && isPoor(last?.to);
    const slowedMs = kind.followsVoltage && !isRepeated ? fastestMs * LONGER ** 2 : pointMs;
    this.fastestMs = Math.min(pointMs, hasSlowed ? slowedMs : fastestMs);
    this.last = cycle;
    const points = Math.min(REACH.factor * gain, gain + REACH.points);
    // Only a longer stay shows whether a much higher result was the battery's limit.
    const isNewHigh = to > (last?.to ?? 0) + JUMP && !full.limit;
    if (isTimed && !isRising)
      return Math.max(isNewHigh ? LONGER : 1, (points * this.fastestMs) / ms);
    // The next charge may be a test, with the whole taper.
    const share = full.hasTested() ? 1 : (100 - from) / (effortTo(100) - from);
    return Math.max(LONGER ** 2, (LONGER * share * pointMs) / this.percentMs(pad));
  }

  /** The time that a charge took, relative to the time that the model gives for its result. */
  private slowness(pad: PadIndex, { from, to, ms, isTimed }: Cycle): number {
    const { top } = this.parts.full;
    // Standby makes a stay longer than planned. A small gain is imprecise, so it counts as more.
    const tookMs = isTimed ? Math.min(ms, this.chargeMs(pad, from, top + 1)) : ms;
    return (
      tookMs / Math.max(this.chargeMs(pad, from, Math.min(to, top)), JUMP * this.percentMs(pad))
    );
  }

  private correct(pad: PadIndex, factor: number): void {
    const max = this.isProven[pad] ? CHANGE.maxIfProven : 1 + CHANGE.weight * factor;
    const ms = Math.max(CHANGE.min, Math.min(factor, max)) * this.percentMs(pad);
    this.isProven[pad] = this.isKnown && Math.max(factor, 1 / factor) < LONGER;
    this.timedMs = { ...this.timedMs, last: ms, [pad]: ms };
  }
}
