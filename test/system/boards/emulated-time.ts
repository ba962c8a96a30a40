/** The clock of the emulated boards, which stands still while the machine stalls their process. */

import type { BoardLine } from '../../integration/processes/boards.ts';

/** Converts a time of CLOCK_MONOTONIC, by removing the stalls that `roost board` has reported. */
export function emulatedMs(lines: readonly BoardLine[], monoMs: number): number {
  const stalls = lines.filter(({ event }) => event === 'missed');
  const stalledMs = stalls.map(({ mono, ms = 0 }) => Math.max(0, ms - Math.max(0, mono - monoMs)));
  return monoMs - stalledMs.reduce((sum, ms) => sum + ms, 0);
}

export function emulatedBetween(lines: readonly BoardLine[], fromMs: number, toMs: number): number {
  return emulatedMs(lines, toMs) - emulatedMs(lines, fromMs);
}
