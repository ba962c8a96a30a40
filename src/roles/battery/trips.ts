/** A robot's travel times to the pads. */
import type { PadIndex } from '../../protocol/index.ts';
import {
  addDuration,
  type DurationEstimate,
  longestMs,
  typicalMs,
  UNKNOWN_DURATION,
} from './duration-estimate.ts';

/** Decay factor applied to the slowest trip on every later trip. */
const SLOWEST_DECAY = 0.9;
/** The first trips may all have started next to the pad, so they count as at least this long. */
const FIRST_TRIPS = { count: 3, minMs: 12_000 } as const;

export class Trips {
  private all: DurationEstimate;
  /** Only trips that started at work rather than near the pad. */
  private fromWork = UNKNOWN_DURATION;
  private readonly byPad = new Map<PadIndex, DurationEstimate>();
  /** Only since the start, because the robot may have been moved while it was off. */
  private slowestMs = 0;
  private count = 0;

  constructor(rememberedMs?: number) {
    this.all = rememberedMs ? addDuration(UNKNOWN_DURATION, rememberedMs) : UNKNOWN_DURATION;
  }

  add(pad: PadIndex, tookMs: number, isFromWork: boolean): void {
    this.all = addDuration(this.count === 0 ? UNKNOWN_DURATION : this.all, tookMs);
    this.count += 1;
    this.slowestMs = Math.max(tookMs, SLOWEST_DECAY * this.slowestMs);
    if (isFromWork) this.fromWork = addDuration(this.fromWork, tookMs);
    this.byPad.set(pad, addDuration(this.to(pad), tookMs));
  }

  get usualMs(): number | null {
    return typicalMs(this.all);
  }

  get longestMs(): number | null {
    return longestMs(this.all);
  }

  get fromWorkMs(): number | null {
    return typicalMs(this.fromWork);
  }

  usualMsTo(pad: PadIndex): number | null {
    return typicalMs(this.to(pad));
  }

  private to(pad: PadIndex): DurationEstimate {
    return this.byPad.get(pad) ?? UNKNOWN_DURATION;
  }

  /** The longest expected trip, from the body's estimate and past trips; null without either. */
  limitMs(reachMs: number | undefined): number | null {
    const { slowestMs, count } = this;
    if (reachMs !== undefined) return Math.max(reachMs, slowestMs);
    if (count === 0) return null;
    return Math.max(slowestMs, count < FIRST_TRIPS.count ? FIRST_TRIPS.minMs : 0);
  }
}
