/** Parts of a member's status that several parts of a role share. */

import type { Alarm } from '../protocol/index.ts';

/** A robot's public phase. A stray robot keeps the phase that it had, and one that stays is parked. */
export type Phase =
  | 'working'
  | 'parked'
  | 'requesting'
  | 'waiting'
  | 'approaching'
  | 'charging'
  | 'leaving'
  | 'fault';

export interface AlarmStatus extends Alarm {
  readonly pad?: string;
  readonly robot?: string;
  /** Robots that may cause a failed move, because they rest without having made way. */
  readonly resting?: readonly string[];
}
