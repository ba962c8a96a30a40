/** The length and frequency of dead-man grants, shared by the bodies and `roost bench`. */

import type { DeadManBoard } from '../board/board.ts';

/** The grant interval while an output is on. */
export const GRANT_EVERY_MS = 250;
/** The length of a grant for a robot's motors. */
export const MOTOR_GRANT_MS = 500;
/** The length of a pulse dead-man's grant: two grant intervals plus a margin. */
const PULSE_GRANT_MS = 600;
/** A dead-man with a short timeout gets at least this many grants per timeout. */
const GRANTS_WITHIN_TIMEOUT = 4;

/** The longest single grant for a pad's relay. */
export function relayGrantMs(deadMan: DeadManBoard): number {
  return deadMan.kind === 'firmware' ? deadMan.timeoutMs : PULSE_GRANT_MS;
}

/** The grant interval while the motors run. */
export function motorGrantEveryMs(deadMan: DeadManBoard): number {
  if (deadMan.kind !== 'firmware') return GRANT_EVERY_MS;
  return Math.min(GRANT_EVERY_MS, deadMan.timeoutMs / GRANTS_WITHIN_TIMEOUT);
}
