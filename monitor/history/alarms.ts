/** Records one row per alarm and code, by comparing successive lists of raised alarms. */

import type { AlarmView } from '../view/view.ts';
import type { HistoryClock } from './clock.ts';
import type { RowQueue, Statements } from './rows.ts';

const INSERT =
  'INSERT INTO alarms (id, at_ms, alarm, kind, severity, zone, member, pad, text, mend, code) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)';
/** Takes the duration, which a step of the wall clock cannot change. */
const END = 'UPDATE alarms SET until_ms = at_ms + ? WHERE id = ?';

interface OpenRow {
  readonly row: number;
  readonly code: string;
  /** In running time. */
  readonly sinceMs: number;
}

export class AlarmRecorder {
  private readonly rows: RowQueue;
  private readonly clock: HistoryClock;
  /** By alarm id. */
  private readonly raised = new Map<string, OpenRow>();

  constructor(rows: RowQueue, clock: HistoryClock) {
    this.rows = rows;
    this.clock = clock;
  }

  /** Ends alarms that a previous hub process left open, at the last time that process wrote. */
  begin(statements: Statements): void {
    this.raised.clear();
    const open = statements.of('SELECT id FROM alarms WHERE until_ms IS NULL').all();
    if (open.length === 0) return;
    const end = statements.of('UPDATE alarms SET until_ms = max(at_ms, ?) WHERE id = ?');
    statements.transaction(() => {
      for (const { id } of open as { id: number }[])
        end.run(this.clock.previousEndMs('alarms', id), id);
    });
  }

  take(alarms: readonly AlarmView[], atMs: number): void {
    const nowMs = this.clock.runningAt(atMs);
    const codes = new Map(alarms.map(({ id, code }) => [id, code]));
    const ended = new Set<string>();
    for (const [id, { row, code, sinceMs }] of this.raised) {
      if (codes.get(id) === code) continue;
      this.rows.add(END, Math.max(0, nowMs - sinceMs), row);
      this.raised.delete(id);
      ended.add(id);
    }
    for (const { id, kind, severity, sinceMs, zone, member, pad, text, mend, code } of alarms) {
      if (this.raised.has(id)) continue;
      // An alarm keeps its start time when its code changes, but the new row starts now.
      const startMs = ended.has(id) ? atMs : sinceMs;
      const values = [startMs, id, kind, severity, zone, member, pad, text, mend, code];
      const row = this.rows.insert('alarms', INSERT, ...values);
      this.raised.set(id, { row, code, sinceMs: nowMs - (atMs - startMs) });
    }
  }
}
