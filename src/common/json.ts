/** Reads untyped values, such as JSON from an untrusted source or a file that is not yet validated. */

export type JsonObject = Readonly<Record<string, unknown>>;

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Undefined unless the text is valid JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Anything but a JSON object gives an empty object. */
export function parseObject(text: string): JsonObject {
  const value = parseJson(text);
  return isObject(value) ? value : {};
}

/** A position in such a value, such as `robots.0.board`. */
export type Path = readonly (string | number)[];

/** The value at `path`, or undefined. */
export function valueAt(value: unknown, path: Path): unknown {
  let at = value;
  for (const part of path) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, part)) return undefined;
    at = (at as JsonObject)[part];
  }
  return at;
}

/** What is wrong with a setting of a swarm, board or scenario file, and how to fix it. */
export interface Issue {
  readonly path: Path;
  /** Point at the key instead of its value. */
  readonly atKey?: boolean;
  /** Other settings involved. If one was given with --set, the problem is located at that option. */
  readonly also?: readonly Path[];
  readonly what: string;
  readonly fix: string;
}
