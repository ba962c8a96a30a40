/** The part of a voltage step that follows a change of load only slowly. */

/** In body time. Each takes half of the slow part. */
const TIME_CONSTANTS_MS = [30_000, 300_000];

export class Settling {
  private readonly lags: { readonly constantMs: number; left: number }[];
  private atMs = 0;

  constructor(speed: number) {
    this.lags = TIME_CONSTANTS_MS.map((ms) => ({ constantMs: ms / speed, left: 0 }));
  }

  /** Delays a step that happens now. */
  add(step: number, nowMs: number): void {
    for (const lag of this.lags)
      lag.left =
        lag.left * Math.exp((this.atMs - nowMs) / lag.constantMs) + step / this.lags.length;
    this.atMs = nowMs;
  }

  /** How much of the delayed steps is still missing at a time. */
  leftAt(atMs: number): number {
    return this.lags.reduce(
      (sum, { left, constantMs }) => sum + left * Math.exp((this.atMs - atMs) / constantMs),
      0,
    );
  }
}

/** A program reads its gauge at most this often, in body time. */
const SAMPLE_MS = 1000;

/** When a reading will round to another value, if it keeps its slope. */
export function nextReadingMs(
  readingAt: (atMs: number) => number,
  nowMs: number,
  speed: number,
): number {
  const sampleMs = SAMPLE_MS / speed;
  const reading = readingAt(nowMs);
  const change = readingAt(nowMs + sampleMs) - reading;
  const edge = Math.min(100, Math.max(0, Math.round(reading))) + Math.sign(change) / 2;
  if (change === 0 || edge < 0 || edge > 100) return Number.POSITIVE_INFINITY;
  return nowMs + sampleMs * Math.max(1, Math.ceil((edge - reading) / change));
}
