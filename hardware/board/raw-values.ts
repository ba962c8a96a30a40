/** Accessors for the unvalidated value of a board file. */

import { type Path, valueAt } from '../../src/common/json.ts';

/** The string at a path, or null. */
export function textAt(value: unknown, path: Path): string | null {
  const text = valueAt(value, path);
  return typeof text === 'string' ? text : null;
}

/** The number at a path; `absent` if the setting is missing; null if it is not a finite number. */
export function numberAt(value: unknown, path: Path, absent: number | null): number | null {
  const number = valueAt(value, path);
  if (number === undefined) return absent;
  return typeof number === 'number' && Number.isFinite(number) ? number : null;
}

/** Whether the setting is present and not null. */
export function isPresent(value: unknown, path: Path): boolean {
  return (valueAt(value, path) ?? null) !== null;
}
