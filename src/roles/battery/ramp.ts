/** Recognizes the charge of a test program: fast and even to its end, where a voltage slows down. */
import { JUMP } from './gauge.ts';

/** The fewest rises, the most `settleMs` per rise, and the last interval relative to the mean. */
const RAMP = { rises: 3, settles: 1.5, lastInterval: 1.4 } as const;

export class Ramp {
  /** The time per point after the first rise, which may be a charger's lift; null without a ramp. */
  pointMs: number | null = null;
  points = 0;
  private readonly rises: { readonly to: number; readonly atMs: number }[] = [];
  private readonly from: number;
  private readonly settleMs: number;

  constructor(from: number, settleMs: number) {
    this.from = from;
    this.settleMs = settleMs;
  }

  /** `reading` is unfiltered, because the filter merges fast steps. */
  note(reading: number | null, nowMs: number): void {
    const { rises } = this;
    const [first, last] = [rises[0], rises.at(-1)];
    if (reading === null || reading <= (last?.to ?? this.from)) return;
    rises.push({ to: reading, atMs: nowMs });
    if (!first || !last || rises.length < RAMP.rises) return;
    const [points, ms] = [reading - first.to, nowMs - first.atMs];
    const intervals = rises.length - 1;
    const isEven =
      (nowMs - last.atMs) * intervals <= RAMP.lastInterval * ms &&
      2 * (last.to - rises.at(-3)!.to) * intervals > points;
    const isFast = points >= JUMP && ms > 0 && ms < intervals * RAMP.settles * this.settleMs;
    this.points = points;
    this.pointMs = isEven && isFast ? ms / points : null;
  }
}
