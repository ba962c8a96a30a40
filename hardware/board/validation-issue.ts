/** The result type of board validation, and accessors for the unvalidated value of a board file. */

export type BoardPath = readonly string[];

export interface BoardIssue {
  readonly path: BoardPath;
  /** Point at the key instead of its value. */
  readonly atKey?: boolean;
  /** Other settings involved. */
  readonly also?: readonly BoardPath[];
  readonly what: string;
  readonly fix: string;
}

/** The value at a path, or undefined. */
export function at(value: unknown, path: BoardPath): unknown {
  let part = value;
  for (const key of path) {
    if (typeof part !== 'object' || part === null || !Object.hasOwn(part, key)) return undefined;
    part = (part as Record<string, unknown>)[key];
  }
  return part;
}

/** The string at a path, or null. */
export function textAt(value: unknown, path: BoardPath): string | null {
  const text = at(value, path);
  return typeof text === 'string' ? text : null;
}

/** The number at a path; `absent` if the setting is missing; null if it is not a finite number. */
export function numberAt(value: unknown, path: BoardPath, absent: number | null): number | null {
  const number = at(value, path);
  if (number === undefined) return absent;
  return typeof number === 'number' && Number.isFinite(number) ? number : null;
}

/** Whether the setting is present and not null. */
export function isPresent(value: unknown, path: BoardPath): boolean {
  return (at(value, path) ?? null) !== null;
}
