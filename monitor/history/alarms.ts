/**
 * Records one row per alarm and code, by comparing successive lists of raised alarms. An error of
 * the owner's program gets a row even if it ends or is replaced before any list shows it.
 */

import { fixText } from '../../src/protocol/fix.ts';
import { alarmFix, alarmRecord } from '../../src/protocol/index.ts';
import { PROGRAM_CODES } from '../../src/runtime/software.ts';
import { reportedAlarmId } from '../view/alarm-records.ts';
import type { AlarmView } from '../view/view.ts';
import type { HistoryEvent } from '../view/wire.ts';
import type { HistoryClock } from './clock.ts';
import type { RowQueue, Statements } from './rows.ts';

const INSERT =
  'INSERT INTO alarms (id, at_ms, alarm, kind, severity, zone, member, pad, text, mend, code) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)';
/** Takes the duration, which a step of the wall clock cannot change. */
const END = 'UPDATE alarms SET until_ms = at_ms + ? WHERE id = ?';

/** An alarm that lasts is listed within this time. */
const LISTED_WITHIN_MS = 1000;
/** For each lasting alarm, because a text with a live reading would fill the logbook. */
const MAX_TEXTS = 5;
const MAX_UNLISTED = 200;

interface ProgramError {
  readonly member: string;
  readonly zone: string | null;
  readonly code: string;
  readonly reason: string;
  readonly atMs: number;
  /** In running time. */
  readonly dueMs: number;
}

interface OpenRow {
  readonly member: string | null;
  /** The texts that have been recorded while the alarm lasts. */
  readonly texts: string[];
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
  private unlisted: ProgramError[] = [];

  constructor(rows: RowQueue, clock: HistoryClock) {
    this.rows = rows;
    this.clock = clock;
  }

  /** Ends alarms that a previous monitor process left open, at the last time that process wrote. */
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
      this.raised.set(id, { row, code, member, texts: [text], sinceMs: nowMs - (atMs - startMs) });
      this.unlisted = this.unlisted.filter(
        (one) => one.member !== member || !text.includes(one.reason),
      );
    }
  }

  event({ event, from: member, what, atMs }: HistoryEvent, zone: string | null): void {
    if (event !== 'alarm' || !PROGRAM_CODES.has(what.code) || this.unlisted.length >= MAX_UNLISTED)
      return;
    const [code, reason] = [String(what.code), String(what.reason)];
    const open = [...this.raised.values()].find(
      (one) => one.member === member && one.code === code,
    );
    const texts = open?.texts ?? [];
    if (texts.length >= MAX_TEXTS || texts.some((text) => text.includes(reason))) return;
    texts.push(reason);
    const dueMs = this.clock.runningAt(atMs) + LISTED_WITHIN_MS;
    this.unlisted.push({ member, zone, code, reason, atMs, dueMs });
  }

  /** Records the errors that no list has shown, without a duration. `nowMs` is running time. */
  settle(nowMs: number): void {
    while (this.unlisted[0] && this.unlisted[0].dueMs <= nowMs) {
      const { member, zone, code, reason, atMs } = this.unlisted.shift()!;
      const severity = alarmRecord(code).severity === 'warning' ? 'warning' : 'critical';
      const alarm = [reportedAlarmId(member, code), 'member-alarm', severity, zone, member, null];
      const values = [
        atMs,
        ...alarm,
        `${member}: ${reason}`,
        fixText(alarmFix(code, member)),
        code,
      ];
      this.rows.add(END, 0, this.rows.insert('alarms', INSERT, ...values));
    }
  }
}
