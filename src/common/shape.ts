/**
 * Small validators for values read from files, which another release or a person may have written.
 * A member uses these instead of a schema library, which it would have to load at every start.
 */

/** The path of an invalid value, and what is wrong with it. */
interface ValidationIssue {
  readonly path: readonly string[];
  readonly what: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** A validator. Returns null if the value is valid. */
export type Shape = (value: unknown) => ValidationIssue | null;

export const WHOLE = one(
  'not a whole number',
  (value) => Number.isSafeInteger(value) && value! >= 0,
);
export const DURATION = one('not a number', (value) => typeof value === 'number' && value >= 0);
export const FLAG = one('neither true nor false', (value) => typeof value === 'boolean');
const OBJECT = one(
  'not an object',
  (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
);
const LIST = one('not a list', (value) => Array.isArray(value));
const INDEX = one('not an index', (name) => /^\d{1,3}$/.test(name));
export const TEXT = one('not a string', (value) => typeof value === 'string');

export function oneOf(...values: readonly unknown[]): Shape {
  return one(`not one of ${values.join(', ')}`, (value) => values.includes(value));
}

export function between(min: number, max: number): Shape {
  return one('out of range', (value) => typeof value === 'number' && value >= min && value <= max);
}

export function orNull(shape: Shape): Shape {
  return (value) => (value === null ? null : shape(value));
}

/** Also accepts an absent value. */
export function maybe(shape: Shape): Shape {
  return (value) => (value === undefined ? null : shape(value));
}

export function either(first: Shape, other: Shape): Shape {
  return (value) => first(value) && other(value);
}

/**
 * An object with these fields. Unknown fields are allowed, because a later release may add some.
 */
export function fields(shapes: Readonly<Record<string, Shape>>): Shape {
  const entries = Object.entries(shapes);
  return (value) =>
    OBJECT(value) ?? firstIssue(entries, ([name, shape]) => [name, shape((value as Fields)[name])]);
}

export function list(shape: Shape): Shape {
  return (value) =>
    LIST(value) ??
    firstIssue(Object.entries(value as Fields), ([index, entry]) => [index, shape(entry)]);
}

/** A record keyed by member index or pad index. */
export function byIndex(shape: Shape): Shape {
  return byName(shape, INDEX);
}

export function byName(shape: Shape, key: Shape = TEXT): Shape {
  return (value) =>
    OBJECT(value) ??
    firstIssue(Object.entries(value as Fields), ([name, entry]) => [
      name,
      key(name) ?? shape(entry),
    ]);
}

/** Formats an issue, such as `acceptors.0.ceiling is missing`. */
export function formatIssue({ path, what }: ValidationIssue): string {
  return `${path.join('.') || 'the content'} ${what}`;
}

/** A validator from a predicate. `not` describes a value that fails it. */
function one(not: string, fits: (value: never) => boolean): Shape {
  return (value) => {
    if (value === undefined) return { path: [], what: 'is missing' };
    return fits(value as never) ? null : { path: [], what: `is ${not}` };
  };
}

function firstIssue<Entry>(
  entries: readonly Entry[],
  validate: (entry: Entry) => readonly [name: string, wrong: ValidationIssue | null],
): ValidationIssue | null {
  for (const entry of entries) {
    const [name, issue] = validate(entry);
    if (issue) return { path: [name, ...issue.path], what: issue.what };
  }
  return null;
}
