/**
 * Validators for single values. Each returns the value, or `undefined` if its type is wrong. One
 * invalid known field discards the whole message, because a partial message would look complete.
 */

import { plainLine } from '../../src/common/plain-text.ts';
import { hideCredentials } from '../../src/runtime/credentials.ts';
import type { Position } from '../../src/runtime/member-state.ts';
import { type OtherWord, receivedWord } from '../../src/runtime/received.ts';
import type { JsonFields } from './json.ts';
import { isId } from './topic.ts';

export type Reader<Value> = (value: unknown) => Value | undefined;

export function number(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isFinite(value) ? value : undefined;
}

/** Milliseconds on any clock, within the range of a `Date`. */
export function time(value: unknown): number | undefined {
  return typeof value === 'number' && value >= 0 && value <= 8.64e15 ? value : undefined;
}

export function count(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}

/** Tolerates a slightly miscalibrated gauge, and clamps to 0..100. */
export function percent(value: unknown): number | undefined {
  if (typeof value !== 'number' || !(value >= -20 && value <= 120)) return undefined;
  return Math.min(100, Math.max(0, value));
}

export function flag(value: unknown): boolean | undefined {
  return typeof value === 'boolean' ? value : undefined;
}

export function text(value: unknown): string | undefined {
  return typeof value === 'string' ? plainText(value) : undefined;
}

const WORD = /^[a-z][a-z0-9-]{0,31}$/;

/** A protocol keyword: a phase, a frame kind or a reason. */
export function word(value: unknown): OtherWord | undefined {
  return typeof value === 'string' && WORD.test(value) ? receivedWord(value) : undefined;
}

export function id(value: unknown): string | undefined {
  return isId(value) ? value : undefined;
}

export function fence(value: unknown): readonly [number, number] | undefined {
  if (!Array.isArray(value) || value.length !== 2) return undefined;
  const [epoch, counter] = value.map(count);
  return epoch === undefined || counter === undefined ? undefined : [epoch, counter];
}

/** The largest plausible coordinate, in metres. */
const MAX_COORDINATE = 1e6;

export function spot(value: unknown): Position | undefined {
  if (!Array.isArray(value) || value.length !== 2) return undefined;
  const [x, y] = value.map(number);
  if (x === undefined || y === undefined) return undefined;
  return Math.max(Math.abs(x), Math.abs(y)) <= MAX_COORDINATE ? [x, y] : undefined;
}

export function orNull<Value>(reader: Reader<Value>): Reader<Value | null> {
  return (value) => (value === null ? null : reader(value));
}

export function list<Value>(reader: Reader<Value>, max: number): Reader<readonly Value[]> {
  return (value) => {
    if (!Array.isArray(value) || value.length > max) return undefined;
    const read = value.map(reader);
    return read.includes(undefined) ? undefined : (read as Value[]);
  };
}

/** An object used as a map. Entries with invalid keys are omitted. */
export function table<Value>(
  key: Reader<string>,
  reader: Reader<Value>,
  max: number,
): Reader<Readonly<Record<string, Value>>> {
  return (value) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
    const names = Object.keys(value);
    if (names.length > max) return undefined;
    const read: Record<string, Value> = {};
    for (const name of names) {
      if (key(name) === undefined || name in Object.prototype) continue;
      const result = reader((value as JsonFields)[name]);
      if (result === undefined) return undefined;
      read[name] = result;
    }
    return read;
  };
}

type Readers<Shape> = { readonly [Key in keyof Required<Shape>]: Reader<Shape[Key]> };

/** An object with these fields, optional unless `required`. Unknown fields are omitted. */
export function fields<Shape extends object>(
  readers: Readers<Shape>,
  required: readonly (keyof Shape & string)[] = [],
): Reader<Shape> {
  const all = Object.entries(readers) as [string, Reader<unknown>][];
  return (value) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
    const given = value as JsonFields;
    const result: Record<string, unknown> = {};
    for (const [name, reader] of all) {
      if (!Object.hasOwn(given, name)) continue;
      const read = reader(given[name]);
      if (read === undefined) return undefined;
      result[name] = read;
    }
    return required.every((name) => name in result) ? (result as Shape) : undefined;
  };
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
