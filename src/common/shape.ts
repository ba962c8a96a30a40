/**
 * Small validators for values that another release, a person or any client of the broker may have
 * written. A member uses these instead of a schema library, which it would have to load at every start.
 */

import { isObject, type Path } from './json.ts';

/** The path of an invalid value, and what is wrong with it. */
export class Mismatch {
  readonly what: string;
  readonly path: Path;

  constructor(what: string, path: Path = []) {
    this.what = what;
    this.path = path;
  }

  /** Such as `acceptors.0.ceiling is missing`. */
  get text(): string {
    return `${this.path.join('.') || 'the content'} ${this.what}`;
  }
}

export class Shape<Value = unknown> {
  /** Returns a copy without unknown fields, or the first mismatch. Never throws. */
  readonly check: (value: unknown) => Value | Mismatch;

  constructor(check: (value: unknown) => Value | Mismatch) {
    this.check = check;
  }

  /** Undefined if the value is invalid. */
  read(value: unknown): Value | undefined {
    const checked = this.check(value);
    return checked instanceof Mismatch ? undefined : checked;
  }

  fits(value: unknown): boolean {
    return !(this.check(value) instanceof Mismatch);
  }

  /** Converts a valid value, or rejects it with a mismatch. */
  map<Result>(convert: (value: Value) => Result | Mismatch): Shape<Result> {
    return new Shape((value) => {
      const checked = this.check(value);
      return checked instanceof Mismatch ? checked : convert(checked);
    });
  }
}

/** A shape from a predicate. `not` describes a value that fails it. */
export function such<Value>(not: string, fits: (value: unknown) => boolean): Shape<Value> {
  return new Shape((value) => {
    if (value === undefined) return new Mismatch('is missing');
    return fits(value) ? (value as Value) : new Mismatch(`is ${not}`);
  });
}

export const WHOLE = such<number>(
  'not a whole number',
  (value) => Number.isSafeInteger(value) && (value as number) >= 0,
);
export const DURATION = such<number>('not a number', (ms) => typeof ms === 'number' && ms >= 0);
export const FLAG = such<boolean>('neither true nor false', (value) => typeof value === 'boolean');
export const TEXT = such<string>('not a string', (value) => typeof value === 'string');
export const ANY = new Shape((value) => value);
export const OBJECT = such<Readonly<Record<string, unknown>>>('not an object', isObject);
const LIST = such<readonly unknown[]>('not a list', Array.isArray);

export function oneOf<const Value>(...values: readonly Value[]): Shape<Value> {
  return such(`not one of ${values.join(', ')}`, (value) => values.includes(value as Value));
}

export function between(min: number, max: number): Shape<number> {
  return such('out of range', (value) => typeof value === 'number' && value >= min && value <= max);
}

export function matching(pattern: RegExp, not = 'malformed'): Shape<string> {
  return such(not, (value) => typeof value === 'string' && pattern.test(value));
}

export function orNull<Value>(shape: Shape<Value>): Shape<Value | null> {
  return new Shape((value) => (value === null ? null : shape.check(value)));
}

/** Also accepts an absent value. */
export function maybe<Value>(shape: Shape<Value>): Shape<Value | undefined> {
  return new Shape((value) => (value === undefined ? undefined : shape.check(value)));
}

export function either<One, Other>(first: Shape<One>, other: Shape<Other>): Shape<One | Other> {
  return new Shape<One | Other>((value) => (first.fits(value) ? first : other).check(value));
}

export type Shapes<Value> = { readonly [Key in keyof Required<Value>]: Shape<Value[Key]> };

/**
 * An object with these fields. Unknown fields are allowed, because a later release may add some.
 */
export function fields<Value>(shapes: Shapes<Value>): Shape<Value> {
  const entries = Object.entries<Shape>(shapes);
  return OBJECT.map((given) => {
    const result: Record<string, unknown> = {};
    for (const [name, shape] of entries) {
      const checked = shape.check(given[name]);
      if (checked instanceof Mismatch) return below(name, checked);
      if (checked !== undefined) result[name] = checked;
    }
    return result as Value;
  });
}

export function list<Value>(shape: Shape<Value>, max = Infinity): Shape<readonly Value[]> {
  return LIST.map((given) => {
    if (given.length > max) return new Mismatch('is too long');
    const checked = given.map(shape.check);
    const wrong = checked.findIndex((one) => one instanceof Mismatch);
    return wrong < 0 ? (checked as Value[]) : below(wrong, checked[wrong] as Mismatch);
  });
}

const INDEX = matching(/^\d{1,3}$/, 'not an index');

/** A record keyed by member index or pad index. */
export function byIndex<Value>(shape: Shape<Value>): Shape<Readonly<Record<string, Value>>> {
  return byName(shape, INDEX);
}

export function byName<Value>(
  shape: Shape<Value>,
  key: Shape = TEXT,
): Shape<Readonly<Record<string, Value>>> {
  return OBJECT.map((given) => {
    const entries: [string, Value][] = [];
    for (const [name, value] of Object.entries(given)) {
      const checked = key.map(() => shape.check(value)).check(name);
      if (checked instanceof Mismatch) return below(name, checked);
      entries.push([name, checked]);
    }
    return Object.fromEntries(entries);
  });
}

function below(key: string | number, { what, path }: Mismatch): Mismatch {
  return new Mismatch(what, [key, ...path]);
}
