/**
 * Interns values by structural equality. A state of the real core thus becomes a row of integers,
 * and equal parts of many states are stored once.
 *
 * Maps and sets are sorted by key, so members that differ only in insertion order are equal. Of two
 * timers that are due at the same instant, the one whose name sorts first fires first.
 */
import { hashHigh, hashLow } from './fingerprints.ts';
import { IntegerTable } from './integer-table.ts';

/**
 * Objects that are referenced by identity instead of being copied into a value. Maps each object to
 * the symbol that is stored for it, and each symbol back to its object.
 */
type LayerSymbols = ReadonlyMap<unknown, unknown>;

const NO_LAYERS: LayerSymbols = new Map();

type Fields = Record<string, unknown>;

/** Two values with the same number of parts and the same 64-bit hash are treated as equal. */
export class Values {
  readonly #values: unknown[] = [];
  readonly #simple = new Map<unknown, number>();
  readonly #objects = new IntegerTable();
  /** A stack of the parts of the objects that are being interned. */
  readonly #row = new Int32Array(1 << 14);
  #length = 0;

  /** The value of a number. Do not mutate it: `cloneValue` makes a mutable copy. */
  at(number: number): unknown {
    return this.#values[number];
  }

  numberOf(value: unknown, others = NO_LAYERS): number {
    if (typeof value !== 'object' || value === null) return this.#numberOfSimple(value);
    const isOther = isLayer(value) && others.get(value);
    if (isOther) return this.#numberOfSimple(isOther);
    const first = this.#length;
    this.#push(this.#numberOfSimple(value.constructor));
    if (Array.isArray(value)) for (const item of value) this.#push(this.numberOf(item, others));
    else if (value instanceof Set)
      for (const key of inOrder([...value], byKey)) this.#push(this.#numberOfSimple(key));
    else if (value instanceof Map)
      for (const [key, item] of inOrder([...value], byEntry)) {
        this.#push(this.#numberOfSimple(key));
        this.#push(this.numberOf(item, others));
      }
    else
      for (const name of Object.keys(value)) {
        this.#push(this.#numberOfSimple(name));
        this.#push(this.numberOf((value as Fields)[name], others));
      }
    return this.#numberOfRow(first, value, others);
  }

  #numberOfSimple(value: unknown): number {
    let number = this.#simple.get(value);
    if (number === undefined) {
      number = this.#values.push(value) - 1;
      this.#simple.set(value, number);
    }
    return number;
  }

  #numberOfRow(first: number, value: object, others: LayerSymbols): number {
    const length = this.#length - first;
    this.#length = first;
    const low = hashLow(this.#row, length, first);
    const high = hashHigh(this.#row, length, first);
    let number = this.#objects.get(low, high, length);
    if (number < 0) {
      number = this.#values.push(cloneValue(value, others)) - 1;
      this.#objects.set(low, high, length, number);
    }
    return number;
  }

  #push(number: number): void {
    if (this.#length === this.#row.length)
      throw new RangeError('a value in the search state has too many fields');
    this.#row[this.#length++] = number;
  }
}

/** A deep copy of an object with all its layers. */
export function copyOf<T>(whole: T): T {
  const layers = new Map<unknown, unknown>();
  return cloneValue(whole, layers, layers) as T;
}

/**
 * A mutable deep copy, with `others` swapped for their counterparts. `met` collects the copied
 * layers, which may reference each other.
 */
export function cloneValue(
  value: unknown,
  others: LayerSymbols,
  met?: Map<unknown, unknown>,
): unknown {
  if (typeof value === 'symbol') return others.get(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const clone = value.slice();
    for (let at = 0; at < clone.length; at += 1)
      if (isPart(clone[at])) clone[at] = cloneValue(clone[at], others, met);
    return clone;
  }
  if (value instanceof Set) return new Set(inOrder([...value], byKey));
  if (value instanceof Map) {
    const clone = new Map<unknown, unknown>();
    for (const [key, item] of inOrder([...value], byEntry))
      clone.set(key, cloneValue(item, others, met));
    return clone;
  }
  const other = isLayer(value) && others.get(value);
  if (other) return other;
  // The spread of a plain object is many times faster than a copy field by field.
  const clone: Fields = isLayer(value)
    ? Object.assign(Object.create(Object.getPrototypeOf(value)), value)
    : { ...value };
  if (isLayer(value)) met?.set(value, clone);
  for (const name of Object.keys(value)) {
    const field = (value as Fields)[name];
    if (isPart(field)) clone[name] = cloneValue(field, others, met);
  }
  return clone;
}

function isPart(value: unknown): boolean {
  return typeof value === 'object' ? value !== null : typeof value === 'symbol';
}

const PLAIN: ReadonlySet<unknown> = new Set([Object, Array, Map, Set]);

/** Whether the value is an instance of one of our classes. */
export function isLayer(value: object): boolean {
  return !PLAIN.has(value.constructor);
}

/** Whether a copy still equals its original, including the order of its maps and sets. */
export function isLike(copy: unknown, value: unknown, others: LayerSymbols): boolean {
  if (typeof value === 'symbol') return others.get(value) === copy;
  if (typeof copy !== 'object' || typeof value !== 'object' || copy === null || value === null)
    return copy === value;
  if (Array.isArray(copy)) {
    const list = value as unknown[];
    if (copy.length !== list.length) return false;
    for (let at = 0; at < copy.length; at += 1)
      if (!isLike(copy[at], list[at], others)) return false;
    return true;
  }
  if (copy instanceof Set) {
    const keys = value as Set<unknown>;
    if (copy.size !== keys.size) return false;
    if (copy.size === 0) return true;
    const rest = keys.values();
    for (const key of copy) if (key !== rest.next().value) return false;
    return true;
  }
  if (copy instanceof Map) {
    const items = value as Map<unknown, unknown>;
    if (copy.size !== items.size) return false;
    if (copy.size === 0) return true;
    const rest = items.entries();
    for (const [key, item] of copy) {
      const entry = rest.next().value!;
      if (key !== entry[0] || !isLike(item, entry[1], others)) return false;
    }
    return true;
  }
  const names = Object.keys(copy);
  for (const name of names)
    if (!isLike((copy as Fields)[name], (value as Fields)[name], others)) return false;
  return names.length === Object.keys(value).length;
}

function inOrder<T>(items: T[], order: (a: T, b: T) => number): T[] {
  return items.length < 2 ? items : items.sort(order);
}

/** Keys are either all strings or all numbers. */
function byKey(a: unknown, b: unknown): number {
  return (a as string) < (b as string) ? -1 : 1;
}

function byEntry([a]: [unknown, unknown], [b]: [unknown, unknown]): number {
  return byKey(a, b);
}
