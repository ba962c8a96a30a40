/**
 * The timeline's position, and its encoding after `?` in the URL so that it can be shared.
 *
 * `from` and `to` are the whole range; without them the page follows the present, in a range of
 * length `last`. `at` is the selected instant, and `window` the length of the visible range around
 * it. All are milliseconds, and invalid values are ignored.
 */
import type { ViewState } from '../../viewer/actions.ts';
import type { Moment } from '../../viewer/model-index.ts';
import { lengthOf, middleOf, type Span, spanAround } from '../../viewer/span.ts';
import { PRESETS, SHORTEST_MS } from './span.ts';

export interface TimelinePosition {
  /** Null follows the present. */
  readonly span: Span | null;
  /** The length of the range that follows the present, if the user has chosen one. */
  readonly lastMs?: number | undefined;
  /** The visible part of the span; null for all of it. */
  readonly close: Span | null;
  readonly chosen: Moment | null;
}

const USUAL_WINDOW_MS = 5000;
const USUAL_SPAN_MS = 600_000;

/** The position for a view state. A view outside the span shifts or widens the span. */
export function positionFor(span: Span, { view, chosen }: ViewState): TimelinePosition {
  const length = Math.max(lengthOf(span), lengthOf(view));
  const fromMs = view.fromMs < span.fromMs ? view.fromMs : Math.max(span.toMs, view.toMs) - length;
  const isAll = length - lengthOf(view) < 1;
  const whole = isAll ? view : { fromMs, toMs: fromMs + length };
  return { span: whole, close: isAll ? null : view, chosen };
}

export function parsePosition(hash: string, presets = PRESETS): TimelinePosition {
  const query = new URLSearchParams(hash.split('?').slice(1).join('?'));
  const number = (name: string): number | null => {
    const value = Number(query.get(name) ?? Number.NaN);
    // Accept only times from 1970 that a `Date` can represent.
    return Number.isFinite(value) && value >= 0 && value < 8e15 ? value : null;
  };
  const [fromMs, toMs, atMs] = [number('from'), number('to'), number('at')];
  const isSpan = fromMs !== null && toMs !== null && toMs - fromMs >= SHORTEST_MS;
  const span = isSpan ? { fromMs, toMs } : null;
  const lastMs = presets.find(({ lengthMs }) => lengthMs === number('last'))?.lengthMs;
  if (atMs === null) return { span, lastMs, close: null, chosen: null };
  const chosen = { atMs, nth: 0 };
  const windowMs = Math.max(SHORTEST_MS, number('window') ?? USUAL_WINDOW_MS);
  if (span !== null && windowMs >= lengthOf(span)) return { span, close: null, chosen };
  return positionFor(span ?? spanAround(atMs, Math.max(USUAL_SPAN_MS, windowMs)), {
    view: spanAround(atMs, windowMs),
    chosen,
  });
}

export function hashOf(
  { span, lastMs, close, chosen }: TimelinePosition,
  route: 'events' | 'timeline' | 'charts' = 'events',
): string {
  const query = new URLSearchParams();
  const set = (name: string, value: number) => query.set(name, String(Math.round(value)));
  if (lastMs !== undefined) set('last', lastMs);
  if (span !== null) {
    set('from', span.fromMs);
    set('to', span.toMs);
    const atMs = chosen?.atMs ?? (close === null ? null : middleOf(close));
    if (atMs !== null) {
      set('at', atMs);
      set('window', lengthOf(close ?? span));
    }
  }
  return query.size === 0 ? `#${route}` : `#${route}?${query}`;
}
