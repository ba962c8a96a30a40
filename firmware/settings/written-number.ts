/** Numbers as people write them, with thousands separators or a decimal comma. */

import type { Path } from './path.ts';

/** The groups may have two digits, as in India, except for the last one. */
const GROUPED = /^(-?[1-9]\d{0,2}([,.\s_'’])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](\d+))?$/;
const DECIMAL = /^-?\d+(?:[.,]\d+)?$/;

/** In YAML's notation. `1,500` has two readings, of which the larger one comes first. */
export function readingsOf(text: string): string[] {
  const [, whole, , fraction] = GROUPED.exec(text) ?? [];
  const digits = whole?.replace(/[^\d-]/g, '');
  return [
    ...(digits === undefined ? [] : [fraction === undefined ? digits : `${digits}.${fraction}`]),
    ...(DECIMAL.test(text) ? [text.replace(',', '.')] : []),
  ];
}

/** Whether the setting's unit is so small that a fraction of it is never meant. */
export function hasSmallUnit(path: Path): boolean {
  return /(?:Ms|[bB]aud)$/.test(String(path.at(-1)));
}

/** The fix for `120.000`, which YAML reads as 120. Null for any other value. */
export function thousandsDotHint(path: Path, typed: string | null): string | null {
  if (typed === null || !hasSmallUnit(path) || !/^[1-9]\d{0,2}\.\d{3}$/.test(typed)) return null;
  return `if the dot separates thousands, use ${path.at(-1)}: ${typed.replace('.', '')}`;
}
