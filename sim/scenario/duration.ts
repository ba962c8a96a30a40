/**
 * Formats durations. The scenario syntax (`500ms`, `12.5s`, `10m`, `2h`) round-trips exactly, down
 * to the last bit.
 */

import { parseTime } from '../../src/runtime/duration.ts';
import { formatSeconds } from '../../src/runtime/format.ts';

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

/** For people: `250 ms`, `12.5 s`. */
export function formatDuration(ms: number): string {
  return Math.abs(ms) < 1000 ? `${ms.toFixed(0)} ms` : formatSeconds(ms, 1);
}

const ROUGH = [
  [86_400_000, 'd', 'h', 3_600_000],
  [3_600_000, 'h', 'min', 60_000],
] as const;

/** Rounded for people: 0.4 s, 12 s, 19 min, 1 h 40 min, 2 d 3 h. */
export function formatRoughDuration(ms: number): string {
  if (ms < 9950) return `${Number((ms / 1000).toFixed(1))} s`;
  if (ms < 59_500) return `${Math.round(ms / 1000)} s`;
  for (const [unitMs, unit, part, partMs] of ROUGH) {
    const parts = Math.round(ms / partMs);
    const inUnit = unitMs / partMs;
    if (parts <= (unit === 'd' ? 2 : 1.5) * inUnit) continue;
    const rest = parts % inUnit;
    return `${Math.floor(parts / inUnit)} ${unit}${rest === 0 ? '' : ` ${rest} ${part}`}`;
  }
  return `${Math.round(ms / 60_000)} min`;
}
