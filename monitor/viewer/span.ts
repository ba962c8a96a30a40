/** Immutable time ranges, with zoom and pan. Times are milliseconds, virtual or since 1970. */

export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The zoom limit. Nothing on a radio is faster than this. */
const SMALLEST_MS = 0.2;
/** The margin beyond either end, as a share of the window. Keeps the last arrow off the edge. */
const BEYOND = 0.04;

export function lengthOf({ fromMs, toMs }: Span): number {
  return toMs - fromMs;
}

export function middleOf({ fromMs, toMs }: Span): number {
  return (fromMs + toMs) / 2;
}

export function spanAround(atMs: number, lengthMs: number): Span {
  return { fromMs: atMs - lengthMs / 2, toMs: atMs + lengthMs / 2 };
}

/** Clamps the length and position of `wanted` to the run. */
export function clampSpan(wanted: Span, run: Span): Span {
  const max = lengthOf(run) * (1 + 2 * BEYOND);
  const length = Math.min(Math.max(lengthOf(wanted), SMALLEST_MS), max);
  const slack = length * BEYOND;
  const latest = Math.min(middleOf(wanted) - length / 2, run.toMs + slack - length);
  const fromMs = Math.max(run.fromMs - slack, latest);
  return { fromMs, toMs: fromMs + length };
}

/** A `factor` below 1 zooms in. The time `anchorMs` stays fixed. */
export function zoomSpan({ fromMs, toMs }: Span, factor: number, anchorMs: number): Span {
  return {
    fromMs: anchorMs - (anchorMs - fromMs) * factor,
    toMs: anchorMs + (toMs - anchorMs) * factor,
  };
}

/** Shifts by a share of the span's length; positive is later. */
export function panSpan(span: Span, share: number): Span {
  const byMs = lengthOf(span) * share;
  return { fromMs: span.fromMs + byMs, toMs: span.toMs + byMs };
}

/** Centres the view on `atMs`. Returns the same object if that time is already visible. */
export function revealTime(view: Span, atMs: number): Span {
  const edge = lengthOf(view) * 0.02;
  if (atMs >= view.fromMs + edge && atMs <= view.toMs - edge) return view;
  return spanAround(atMs, lengthOf(view));
}

/**
 * Assigns each span the lowest free row, starting at 0. Spans that only touch share a row. Once
 * `maxRows` are in use, the last row takes the overflow.
 */
export function rowsOf(spans: readonly Span[], maxRows: number): number[] {
  const rows = spans.map(() => 0);
  const busyUntilMs: number[] = [];
  const order = spans.map((_, index) => index).sort((a, b) => spans[a]!.fromMs - spans[b]!.fromMs);
  for (const index of order) {
    const { fromMs, toMs } = spans[index]!;
    let row = busyUntilMs.findIndex((untilMs) => untilMs <= fromMs);
    if (row < 0) row = Math.min(busyUntilMs.length, maxRows - 1);
    busyUntilMs[row] = Math.max(busyUntilMs[row] ?? toMs, toMs);
    rows[index] = row;
  }
  return rows;
}
