/**
 * The shapes of the values in members' messages. One invalid known field discards the whole message,
 * because a partial message would look complete.
 */

import { plainLine } from '../../src/common/plain-text.ts';
import {
  between,
  byName,
  fields,
  list,
  Mismatch,
  matching,
  maybe,
  OBJECT,
  Shape,
  type Shapes,
  such,
  TEXT,
  WHOLE,
} from '../../src/common/shape.ts';
import { hideCredentials } from '../../src/runtime/credentials.ts';
import { receivedWord } from '../../src/runtime/received.ts';
import { isId } from './topic.ts';

export const NUMBER = such<number>('not a number', Number.isFinite);
/** Milliseconds on any clock, within the range of a `Date`. */
export const TIME = between(0, 8.64e15);
/** Tolerates a slightly miscalibrated gauge, and clamps to 0..100. */
export const PERCENT = between(-20, 120).map((level) => Math.min(100, Math.max(0, level)));
export const LINE = TEXT.map(plainText);
/** A protocol keyword: a phase, a frame kind or a reason. */
export const WORD = matching(/^[a-z][a-z0-9-]{0,31}$/).map(receivedWord);
export const ID = such<string>('not an ID', isId);
export const FENCE = pair(WHOLE);
/** Within the largest plausible coordinates, in metres. */
export const SPOT = pair(between(-1e6, 1e6));

function pair(shape: Shape<number>): Shape<readonly [number, number]> {
  return list(shape, 2).map(([first, second]) =>
    second === undefined ? new Mismatch('is too short') : ([first!, second] as const),
  );
}

/** For a field without which the message is still useful. An invalid value becomes null. */
export function lenient<Value>(shape: Shape<Value>): Shape<Value | null> {
  return new Shape((value) => shape.read(value) ?? null);
}

/** An object used as a map. Entries with invalid keys are omitted. */
export function table<Value>(
  key: Shape,
  shape: Shape<Value>,
  max: number,
): Shape<Readonly<Record<string, Value>>> {
  const values = byName(shape);
  return OBJECT.map((given) => {
    const entries = Object.entries(given);
    if (entries.length > max) return new Mismatch('is too long');
    const known = entries.filter(([name]) => key.fits(name) && !(name in Object.prototype));
    return values.check(Object.fromEntries(known));
  });
}

/** Like `fields`, but other releases may omit any field that is not `required`. */
export function someFields<Value>(
  shapes: Shapes<Value>,
  required: readonly (keyof Value & string)[] = [],
): Shape<Value> {
  const entries = Object.entries<Shape>(shapes).map(([name, shape]) => [
    name,
    required.includes(name as never) ? shape : maybe(shape),
  ]);
  return fields<Value>(Object.fromEntries(entries));
}

const MAX_CHARACTERS = 300;
/** Limits the cost of a long text, and still covers a credential that the truncation would split. */
const MAX_SEARCHED_CHARACTERS = 1000;

/** Truncates a member's text and makes it safe to display. A program's error may quote credentials. */
function plainText(given: string): string {
  const text = hideCredentials(given.slice(0, MAX_SEARCHED_CHARACTERS));
  const short = text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS - 1)}…` : text;
  return plainLine(short);
}
