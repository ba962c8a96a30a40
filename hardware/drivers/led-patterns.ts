/**
 * The blink patterns of the status LED of a robot or a pad. They are distinguishable at a glance,
 * and only the fault pattern is irregular.
 */
import { sum } from '../../src/common/sum.ts';

export type LedPattern = 'dark' | 'slow' | 'double' | 'fast' | 'solid' | 'fault';

/** Alternating on and off times in milliseconds, repeated in a loop. */
type Beats = readonly number[];

const DOT_MS = 150;
const DASH_MS = 450;
const GAP_MS = 150;
const PAUSE_MS = 1200;

const dot = [DOT_MS, GAP_MS];
const dash = [DASH_MS, GAP_MS];

/** SOS in Morse code, with a pause in place of the last gap. */
const sos: Beats = [dot, dot, dot, dash, dash, dash, dot, dot, [DOT_MS, PAUSE_MS]].flat();

/** Null for a constant pattern. */
export const LED_BEATS: Readonly<Record<LedPattern, Beats | null>> = {
  dark: null,
  slow: [100, 1900],
  double: [100, 200, 100, 1600],
  fast: [125, 125],
  solid: null,
  fault: sos,
};

/**
 * The LED's state `sinceMs` into the pattern, and how long it lasts (null for a constant pattern).
 */
export function ledAt(
  pattern: LedPattern,
  sinceMs: number,
): { readonly lit: boolean; readonly forMs: number | null } {
  const beats = LED_BEATS[pattern];
  if (beats === null) return { lit: pattern === 'solid', forMs: null };
  const cycleMs = sum(beats);
  let leftMs = sinceMs % cycleMs;
  for (const [index, ms] of beats.entries()) {
    if (leftMs < ms) return { lit: index % 2 === 0, forMs: ms - leftMs };
    leftMs -= ms;
  }
  // Reached only through rounding, because the remainder is less than the sum.
  return { lit: false, forMs: 1 };
}
