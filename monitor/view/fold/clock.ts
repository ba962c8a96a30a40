/**
 * Estimates the offset and drift of a member's clocks relative to the monitor's.
 *
 * Arrival time minus the sender's timestamp is the clock difference plus a non-negative delay, so
 * the smallest differences are the most accurate. The drift is the slope of the closest line below
 * all of them: the edge of the lower convex hull under their mean time (Moon, Skelly, Towsley:
 * Estimation and removal of clock skew from network delay measurements, 1999).
 */
import type { ClockView } from '../view.ts';

interface Point {
  readonly atMs: number;
  /** Arrival minus the member's monotonic clock. */
  readonly behindMs: number;
}

/** The smallest difference in each span of this length is kept. */
const SPAN_MS = 10_000;
/** Ten minutes of spans. */
const MAX_SPANS = 60;
/** Over a shorter period, a delay of a few milliseconds would look like drift. */
const MIN_WATCH_MS = 120_000;
const MIN_SPANS = 6;
/** A shift this large in all messages of three spans is a step: the host slept or restarted. */
const JUMP_MS = 1000;
const JUMP_SPANS = 3;
/** A shift this large is neither delay nor drift, but a new clock after a host restart. */
const OTHER_CLOCK_MS = 60_000;
/** The default of `timing.drift`. */
const USUAL_DRIFT = 1e-3;

export class ClockEstimator {
  /** The time and size of the last step of the monotonic clock; null if none was seen. */
  jump: { readonly atMs: number; readonly byMs: number } | null = null;
  view: ClockView | null = null;
  /** The smallest difference of each span, oldest first. The last span is still open. */
  private points: Point[] = [];
  private spanStartMs: number | null = null;
  /**
   * How far the member's wall clock is ahead, by the fastest message of the previous and the
   * current span.
   */
  private formerOffsetMs: number | null = null;
  private offsetMs: number | null = null;
  private drift: Drift | null = null;

  /** Takes a live message's timestamps. Returns whether `view` has changed. */
  take(atMs: number, t: number | undefined, mono: number | undefined): boolean {
    if (this.spanStartMs === null || atMs - this.spanStartMs >= SPAN_MS) this.beginSpan(atMs);
    if (mono !== undefined) this.note({ atMs, behindMs: atMs - mono });
    if (t !== undefined) {
      const aheadMs = t - atMs;
      this.offsetMs = Math.max(this.offsetMs ?? aheadMs, aheadMs);
    }
    return this.show();
  }

  /** A lower bound on the drift, allowing for network delays. 0 while it is unknown. */
  get minDriftPpm(): number {
    if (this.drift === null) return 0;
    const { ppm, marginPpm } = this.drift;
    return Math.sign(ppm) * Math.max(0, Math.abs(ppm) - marginPpm);
  }

  private beginSpan(atMs: number): void {
    this.spanStartMs = atMs;
    this.formerOffsetMs = this.offsetMs ?? this.formerOffsetMs;
    this.offsetMs = null;
    this.detectJump();
    this.drift = driftOf(this.points);
    this.points.push({ atMs, behindMs: Number.POSITIVE_INFINITY });
    if (this.points.length > MAX_SPANS) this.points.shift();
  }

  private note(point: Point): void {
    const last = this.points.findLast(({ behindMs }) => behindMs < Number.POSITIVE_INFINITY);
    if (last && Math.abs(point.behindMs - last.behindMs) > OTHER_CLOCK_MS) {
      this.points = [point];
      this.drift = null;
      return;
    }
    const current = this.points.length - 1;
    if (point.behindMs < (this.points[current]?.behindMs ?? Number.POSITIVE_INFINITY))
      this.points[Math.max(current, 0)] = point;
  }

  /** If all recent spans differ from all those before them, the cause is a step and not a delay. */
  private detectJump(): void {
    const known = this.points.filter(({ behindMs }) => behindMs < Number.POSITIVE_INFINITY);
    const before = known.slice(-2 * JUMP_SPANS, -JUMP_SPANS).map(({ behindMs }) => behindMs);
    const after = known.slice(-JUMP_SPANS);
    if (before.length < JUMP_SPANS || after.length < JUMP_SPANS) return;
    const now = after.map(({ behindMs }) => behindMs);
    const up = Math.min(...now) - Math.max(...before);
    const down = Math.min(...before) - Math.max(...now);
    // Drift adds up between messages, above all while a member is offline.
    const gapMs = after.at(-1)!.atMs - known.at(-2 * JUMP_SPANS)!.atMs;
    const slopes = [known.slice(-2 * JUMP_SPANS, -JUMP_SPANS), after].map(leastSlopeOf);
    if (Math.max(up, down) < JUMP_MS + gapMs * Math.max(USUAL_DRIFT, ...slopes)) return;
    this.jump = { atMs: after[0]!.atMs, byMs: Math.round(up >= JUMP_MS ? -up : down) };
    this.points = after;
  }

  private show(): boolean {
    const aheadMs = Math.max(this.offsetMs ?? -Infinity, this.formerOffsetMs ?? -Infinity);
    if (aheadMs === -Infinity) return false;
    const offsetMs = whole(aheadMs);
    const driftPpm = this.drift === null ? null : whole(this.drift.ppm);
    if (this.view?.offsetMs === offsetMs && this.view.driftPpm === driftPpm) return false;
    this.view = { offsetMs, driftPpm };
    return true;
  }
}

interface Drift {
  /** Positive: the member's clock runs faster than the monitor's. */
  readonly ppm: number;
  /** The margin of error. Persistent delays are indistinguishable from drift. */
  readonly marginPpm: number;
}

/** Null until the points cover enough time. */
function driftOf(points: readonly Point[]): Drift | null {
  const known = points.filter(({ behindMs }) => behindMs < Number.POSITIVE_INFINITY);
  const [first] = known;
  const last = known.at(-1);
  if (!first || !last || known.length < MIN_SPANS) return null;
  const watchedMs = last.atMs - first.atMs;
  if (watchedMs < MIN_WATCH_MS) return null;
  const middleMs = known.reduce((sum, { atMs }) => sum + atMs - first.atMs, 0) / known.length;
  const hull = lowerHull(known);
  const after = hull.findIndex(({ atMs }, at) => at > 0 && atMs - first.atMs >= middleMs);
  const from = hull[after - 1]!;
  const to = hull[after]!;
  const slope = (to.behindMs - from.behindMs) / (to.atMs - from.atMs);
  const scatterMs = known.map(
    ({ atMs, behindMs }) => behindMs - from.behindMs - slope * (atMs - from.atMs),
  );
  return { ppm: -slope * 1e6, marginPpm: (Math.max(...scatterMs) / watchedMs) * 1e6 };
}

/** The rate at which the clocks move apart between all neighboring points. */
function leastSlopeOf(points: readonly Point[]): number {
  const slopes = points
    .slice(1)
    .map(({ atMs, behindMs }, at) => (behindMs - points[at]!.behindMs) / (atMs - points[at]!.atMs));
  return Math.max(0, Math.min(...slopes), -Math.max(...slopes));
}

/** Rounds, and avoids -0, which JSON cannot represent. */
function whole(value: number): number {
  return Math.round(value) || 0;
}

/** The lower convex hull of points in time order. */
function lowerHull(points: readonly Point[]): Point[] {
  const hull: Point[] = [];
  for (const point of points) {
    while (hull.length >= 2 && !turnsUp(hull.at(-2)!, hull.at(-1)!, point)) hull.pop();
    hull.push(point);
  }
  return hull;
}

function turnsUp(a: Point, b: Point, c: Point): boolean {
  return (
    (b.behindMs - a.behindMs) * (c.atMs - b.atMs) < (c.behindMs - b.behindMs) * (b.atMs - a.atMs)
  );
}
