/** The answer to GET /api/history/logbook?member=ID&from=MS&to=MS, and to `roost logs`. */

import type { Severity } from './view.ts';
import type { RangeAnswer, Uncertainty } from './wire.ts';

export interface LogbookEntry extends Uncertainty {
  /** Stays the same when an ongoing entry ends. */
  readonly id: string;
  readonly kind:
    | 'charge'
    | 'wait'
    | 'hold'
    | 'parked'
    | 'offline'
    | 'command'
    | 'alarm'
    | 'maintenance'
    | 'gap';
  readonly atMs: number;
  /** Null while the entry is ongoing. */
  readonly untilMs: number | null;
  readonly severity: Severity | 'info';
  /** The code of an alarm or maintenance, a verb, or the reason for a wait, an exit or a gap. */
  readonly code: string | null;
  /** The other robot or pad that is involved. */
  readonly other: string | null;
  readonly text: string;
}

export interface LogbookAnswer extends RangeAnswer {
  readonly member: string;
  /** The entries that overlap the range: ongoing ones first, then the newest first. */
  readonly entries: readonly LogbookEntry[];
}
