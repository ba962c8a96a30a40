/**
 * How much work remains at each reading of a gauge that follows the voltage. The working time in a
 * band of readings is divided by the net fall there, so a sag that recovers is no consumption.
 */
import { SUDDEN as BAND, JUMP, SAME_LEVEL } from './gauge.ts';

const BANDS = Array.from({ length: 100 / BAND }, (_, index) => BAND * index);
/**
 * Bands below the measured ones continue the lowest, within `min` and `max` of the mean. They count
 * for less if those span under `span` points, as on a flat curve, and below the voltage's `knee`.
 */
const UNSEEN = { min: 0.85, max: 1.35, span: 25, knee: 30 } as const;

/** The part of the band from `low` that lies below `level`. */
const partOf = (low: number, level: number): number => Math.min(Math.max(level - low, 0), BAND);
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const meanOfKnown = (values: readonly number[]): number =>
  sum(values) / values.filter(Boolean).length;

export class WorkCurve {
  /** The working time per point in each band; 0 where the robot has not worked. */
  measured: readonly number[] = [];
  /** The mean of the measured bands; null before the first discharge. */
  meanMs: number | null = null;
  /** Each band's time per point, relative to the mean. */
  private weights: readonly number[] = [];
  private discharge: { ms: number; points: number }[] = [];

  constructor(measured: readonly number[] = []) {
    this.adopt(BANDS.map((_, band) => measured[band] ?? 0));
  }

  /** The work that remains at a level, in multiples of `meanMs`. */
  workAt(level: number): number {
    // Decisions divide by the work of a point, also of the one below 0.
    if (level < 0) return level * this.weights[0]!;
    return BANDS.reduce((work, low, band) => work + partOf(low, level) * this.weights[band]!, 0);
  }

  levelAt(work: number): number {
    let [level, left] = [0, work];
    for (const weight of this.weights) {
      level += partOf(0, left / weight);
      left -= BAND * weight;
    }
    return level;
  }

  /** The level before `workedMs` of work. The top bands may have been measured while settling. */
  levelBefore(level: number, workedMs: number): number {
    const work = workedMs / (this.meanMs ?? Number.POSITIVE_INFINITY);
    return Math.min(this.levelAt(this.workAt(level) + work), level + UNSEEN.max * Math.abs(work));
  }

  /** The robot has worked for `workedMs` at the level `from`, which has then become `to`. */
  note(from: number, to: number, workedMs: number): void {
    const own = Math.max(0, Math.ceil(from / BAND) - 1);
    const end = Math.abs(to - from) < JUMP ? to : from;
    for (const [band, low] of BANDS.entries()) {
      const fall = partOf(low, from) - partOf(low, end);
      const { ms, points } = this.discharge[band]!;
      if (fall || band === own)
        this.discharge[band] = { ms: ms + (band === own ? workedMs : 0), points: points + fall };
    }
  }

  /** The latest discharge sets the size of the battery, and refines the shape of its curve. */
  endDischarge(): void {
    const { measured, discharge } = this;
    if (sum(discharge.map(({ points }) => Math.abs(points))) < BAND) return;
    // The reading has only sagged through a band that took far less time than the others.
    const minMs = meanOfKnown(discharge.map(({ ms }) => ms)) / 10;
    const seen = discharge.map(({ ms, points }) =>
      points >= SAME_LEVEL && ms > minMs ? ms / points : 0,
    );
    // Load peaks may hide the fall in the bands where the robot has spent its time.
    const times = discharge.map(({ ms }) => ms);
    if (sum(times.filter((_, band) => seen[band])) < sum(times) / 4) seen.fill(0);
    const shared = (bands: readonly number[]): number =>
      sum(bands.filter((_, band) => seen[band] && measured[band]));
    const coverage = Math.min(1, (2 * shared(measured)) / sum(measured));
    const scale = (shared(seen) / shared(measured)) ** coverage || 1;
    this.adopt(measured.map((ms, band) => meanOfKnown([scale * ms, seen[band]!]) || 0));
  }

  private adopt(measured: readonly number[]): void {
    const { min, max, span, knee } = UNSEEN;
    const meanMs = meanOfKnown(measured);
    const lowest = measured.findIndex(Boolean);
    const seenShare = Math.min(1, (BAND * measured.filter(Boolean).length) / span);
    const below =
      Math.sqrt(seenShare) * Math.min(max, Math.max(min, measured[lowest]! / meanMs / min));
    const assumed = (band: number): number =>
      (band < lowest ? below : 1) * Math.min(1, (BAND * (band + 0.5)) / knee);
    this.weights = measured.map((ms, band) => ms / meanMs || assumed(band));
    this.measured = measured;
    this.meanMs = meanMs || null;
    this.discharge = BANDS.map(() => ({ ms: 0, points: 0 }));
  }
}
