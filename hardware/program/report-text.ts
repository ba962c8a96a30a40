/** Turns what a program has written into text for alarms and the log. */

import { inspect } from 'node:util';
import { plainLine } from '../../src/common/plain-text.ts';
import { hideCredentials } from '../../src/runtime/credentials.ts';

/** The monitor keeps this much of an alarm or a fault. */
const MAX_TEXT_CHARACTERS = 300;

/** The member hides credentials when it takes a report, but would not recognize half of one. */
export function truncateText(given: string): string {
  const text = given.length > MAX_TEXT_CHARACTERS ? hideCredentials(given) : given;
  if (text.length <= MAX_TEXT_CHARACTERS) return text;
  return `${text.slice(0, MAX_TEXT_CHARACTERS - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}

const MAX_LOG_CHARACTERS = 100;

/** Escapes and truncates untrusted text for the log, without its credentials. */
export function forLog(text: string): string {
  const clean = plainLine(hideCredentials(text));
  return clean.length > MAX_LOG_CHARACTERS ? `${clean.slice(0, MAX_LOG_CHARACTERS)}...` : clean;
}

/** Unlike JSON.stringify, this handles NaN, cycles and deep nesting. */
export function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (value instanceof Error) return String(value);
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true });
}
