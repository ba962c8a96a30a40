/**
 * Formats durations. The scenario syntax (`500ms`, `12.5s`, `10m`, `2h`) round-trips exactly, down
 * to the last bit.
 */

import { parseTime } from '../../src/common/duration.ts';

const UNITS_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 } as const;

/** The shortest text that parses back to the finite value `ms`. */
export function formatExactDuration(ms: number): string {
  const size = Math.abs(ms);
  if (ms === 0) return '0s';
  let best = `${plain(size)}ms`;
  for (const [unit, unitMs] of Object.entries(UNITS_MS)) {
    if (size < unitMs) continue;
    const text = `${plain(size / unitMs)}${unit}`;
    if (text.length <= best.length && parseTime(text) === size) best = text;
  }
  return ms < 0 ? `-${best}` : best;
}

/** Durations have no exponent syntax: 1e-7 becomes 0.0000001. */
function plain(size: number): string {
  const [digits = '', exponent] = String(size).split('e');
  if (exponent === undefined) return digits;
  const [whole = '', fraction = ''] = digits.split('.');
  const shift = Number(exponent);
  if (shift < 0) return `0.${'0'.repeat(-shift - 1)}${whole}${fraction}`;
  return `${whole}${fraction}${'0'.repeat(shift - fraction.length)}`;
}
