/** Clamps time ranges to what the history can answer: not too long, and not in the future. */
import { lengthOf, type Span } from '../../viewer/span.ts';

const DAY_MS = 86_400_000;
export const SHORTEST_MS = 10;
export const LONGEST_MS = 30 * DAY_MS;

const MINUTE_MS = 60_000;
export const PRESETS: readonly { readonly name: string; readonly lengthMs: number }[] = [
  { name: '10 min', lengthMs: 10 * MINUTE_MS },
  { name: '1 h', lengthMs: 60 * MINUTE_MS },
  { name: '24 h', lengthMs: 24 * 60 * MINUTE_MS },
];

/** The span of this length that ends at `toMs`. */
export function endingAt(toMs: number, lengthMs: number): Span {
  return { fromMs: toMs - lengthMs, toMs };
}

/** Clamps a span's length, and its end to a twentieth of that length after `nowMs`. */
export function withinHistory(span: Span, nowMs: number): Span {
  const length = Math.min(LONGEST_MS, Math.max(SHORTEST_MS, lengthOf(span)));
  const latestMs = nowMs + length / 20;
  if (length === lengthOf(span) && span.toMs <= latestMs) return span;
  return endingAt(Math.min((span.fromMs + span.toMs + length) / 2, latestMs), length);
}

/** Rounds outwards to whole milliseconds, for URLs. */
export function rounded({ fromMs, toMs }: Span): Span {
  return { fromMs: Math.max(0, Math.floor(fromMs)), toMs: Math.max(0, Math.ceil(toMs)) };
}
