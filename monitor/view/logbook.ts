/** The answer to GET /api/history/logbook?member=ID&from=MS&to=MS, and to `roost logs`. */
import type { Severity } from './view.ts';

export interface LogbookEntry {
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
    | 'maintenance';
  readonly atMs: number;
  /** Null while the entry is ongoing. */
  readonly untilMs: number | null;
  readonly severity: Severity | 'info';
  /** The code of an alarm or maintenance, a command's verb, or why a robot waited or left a pad. */
  readonly code: string | null;
  /** The other robot or pad that is involved. */
  readonly other: string | null;
  readonly text: string;
}

export interface LogbookAnswer {
  readonly schemaVersion: 1;
  readonly member: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** The entries that overlap the range: ongoing ones first, then the newest first. */
  readonly entries: readonly LogbookEntry[];
  readonly truncated: boolean;
}
