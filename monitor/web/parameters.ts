/** Strictly validates the query parameters of history requests. Errors suggest a fix. */

import type { Span } from '../history/rows.ts';
import { MAX_SERIES_MEMBERS } from '../history/series.ts';
import { SERIES, type SeriesName } from '../view/wire.ts';

/** The message is sent to the client. */
export class ParameterError extends Error {}

const MAX_NAME_CHARACTERS = 64;
export const LONGEST_SPAN_MS = 31 * 86_400_000;
const LONGEST_WINDOW_MS = 10 * 60_000;
/** The largest valid `Date`. */
const MAX_MS = 8.64e15;

/** Throws for an unknown parameter, so that a typo is not silently ignored. */
export function rejectUnknownParameters(query: URLSearchParams, known: readonly string[]): void {
  for (const name of query.keys()) {
    if (known.includes(name)) continue;
    throw new ParameterError(
      `unknown parameter ${JSON.stringify(name.slice(0, 40))}; valid parameters: ${known.join(', ')}`,
    );
  }
}

/** Reads `from` and `to`. `to` defaults to now, and `from` to `lengthMs` before `to`. */
export function spanOf(query: URLSearchParams, nowMs: number, lengthMs = 3_600_000): Span {
  const toMs = timeOf(query, 'to') ?? nowMs;
  const fromMs = timeOf(query, 'from') ?? toMs - lengthMs;
  if (fromMs > toMs) throw new ParameterError('from must not be later than to');
  if (toMs - fromMs > LONGEST_SPAN_MS) {
    throw new ParameterError('from and to must be at most 31 days apart');
  }
  return { fromMs, toMs };
}

/** The span from `window` before `at` to `window` after it. */
export function windowOf(query: URLSearchParams): Span {
  const atMs = timeOf(query, 'at');
  if (atMs === null) throw new ParameterError('at is required: a Unix time in milliseconds');
  const windowMs = timeOf(query, 'window') ?? 5000;
  if (windowMs > LONGEST_WINDOW_MS) {
    throw new ParameterError(`window must be at most ${LONGEST_WINDOW_MS} ms`);
  }
  return { fromMs: atMs - windowMs, toMs: atMs + windowMs };
}

/** The id that a query is limited to, or null for all. */
export function filterOf(query: URLSearchParams, name: 'zone' | 'pad' | 'robot'): string | null {
  const id = query.get(name);
  return id === null || id === '' ? null : nameOf(name, id);
}

export function seriesNameOf(query: URLSearchParams): SeriesName {
  const name = query.get('name');
  const found = SERIES.find((one) => one === name);
  if (found) return found;
  throw new ParameterError(`name must be one of ${SERIES.join(', ')}`);
}

export function membersOf(query: URLSearchParams): string[] {
  const members = query.getAll('member');
  if (members.length > MAX_SERIES_MEMBERS) {
    throw new ParameterError(`at most ${MAX_SERIES_MEMBERS} members are allowed per request`);
  }
  return [...new Set(members.map((member) => nameOf('member', member)))];
}

function nameOf(what: string, name: string): string {
  if (name.length > 0 && name.length <= MAX_NAME_CHARACTERS) return name;
  throw new ParameterError(`${what} must be 1 to ${MAX_NAME_CHARACTERS} characters long`);
}

function timeOf(query: URLSearchParams, name: string): number | null {
  const text = query.get(name);
  if (text === null) return null;
  const value = /^\d{1,16}(?:\.\d{1,6})?$/.test(text) ? Math.round(Number(text)) : Number.NaN;
  if (value <= MAX_MS) return value;
  throw new ParameterError(
    `${name} must be a number of milliseconds, not ${JSON.stringify(text.slice(0, 40))}`,
  );
}
