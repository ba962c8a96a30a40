/**
 * Records one row per alarm and code, by comparing successive lists of raised alarms. An error of
 * the owner's program gets a row even if it ends or is replaced before any list shows it.
 */

import { fixText } from '../../src/protocol/fix.ts';
import { alarmFix, alarmRecord } from '../../src/protocol/index.ts';
import { PROGRAM_CODES } from '../../src/runtime/software.ts';
import { problemKey, reportedAlarmId } from '../view/alarm-records.ts';
import type { AlarmView } from '../view/view.ts';
import type { HistoryEvent } from '../view/wire.ts';
import { RowWriter } from './clock.ts';
import type { Statements } from './rows.ts';
import { type SpanRow, Spans, uncertaintyOf } from './spans.ts';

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

interface RecordedAlarm {
  readonly alarm: AlarmView;
  /** The texts that have been recorded while the alarm lasts. */
  readonly texts: string[];
}

interface AlarmRow extends SpanRow, Omit<AlarmView, 'id' | 'sinceMs'> {
  readonly alarm: string;
  readonly lead_ms: number | null;
}

export class AlarmRecorder extends RowWriter {
  /** By `problemKey`. */
  readonly spans = new Spans<RecordedAlarm>('alarms', this, () => true);
  private unlisted: ProgramError[] = [];

  begin(statements: Statements): void {
    this.spans.begin(statements, (row: AlarmRow) => {
      const { alarm: id, kind, code, severity, zone, member, pad, text, mend } = row;
      const { isSinceUnknown } = uncertaintyOf(row.missed);
      const since = {
        sinceMs: row.at_ms - (row.lead_ms ?? 0),
        ...(isSinceUnknown && { isSinceUnknown }),
      };
      const alarm = { id, kind, code, severity, zone, member, pad, text, mend, ...since };
      return [problemKey(alarm), { alarm, texts: [text] }];
    });
  }

  /** The alarms that were raised when the last gap began. */
  interrupted(): AlarmView[] {
    return [...this.spans.entries()].flatMap(([, { fact, isInterrupted }]) =>
      isInterrupted ? fact.alarm : [],
    );
  }

  /** Takes all raised alarms, and the keys of those from before a gap that the fold still awaits. */
  take(
    alarms: readonly AlarmView[],
    atMs: number,
    awaited: ReadonlySet<string>,
    hasCaughtUp: boolean,
  ): void {
    const { spans } = this;
    const listed = new Map(alarms.map((alarm) => [problemKey(alarm), alarm]));
    const ended = new Set<string>();
    for (const [key, { fact, seenMs, isInterrupted }] of spans.entries()) {
      const alarm = listed.get(key);
      // A restarted monitor may know less, such as that an offline member was stopped.
      if (alarm && (alarm.code === fact.alarm.code || isInterrupted)) {
        const isSure = alarm.kind === 'broker-down' || (hasCaughtUp && !awaited.has(key));
        spans.keep(key, isSure, { ...fact, alarm });
      } else if (!alarm && seenMs !== null && awaited.has(key)) {
        if (!isInterrupted) spans.retract(key);
      } else {
        spans.end(key, atMs);
        if (!isInterrupted) ended.add(fact.alarm.id);
      }
    }
    for (const [key, alarm] of listed) {
      if (spans.get(key)) continue;
      const { id, kind, severity, sinceMs, zone, member, pad, text, mend, code } = alarm;
      // An alarm keeps its start time when its code changes, but the new row starts now.
      const start = ended.has(id)
        ? { atMs, isStartMissed: false }
        : { atMs: sinceMs, isStartMissed: alarm.isSinceUnknown === true };
      const columns = { alarm: id, kind, severity, zone, member, pad, text, mend, code };
      spans.open(key, { alarm, texts: [text] }, start, {
        ...columns,
        lead_ms: start.atMs - sinceMs,
      });
      this.unlisted = this.unlisted.filter(
        (one) => one.member !== member || !text.includes(one.reason),
      );
    }
  }

  event({ event, from: member, what, atMs }: HistoryEvent, zone: string | null): void {
    if (event !== 'alarm' || !PROGRAM_CODES.has(what.code) || this.unlisted.length >= MAX_UNLISTED)
      return;
    const [code, reason] = [String(what.code), String(what.reason)];
    const key = problemKey({ id: reportedAlarmId(member), member, code });
    const texts = this.spans.get(key)?.fact.texts ?? [];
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
      const alarm = { alarm: reportedAlarmId(member, code), kind: 'member-alarm', code, severity };
      const texts = { text: `${member}: ${reason}`, mend: fixText(alarmFix(code, member)) };
      this.rows.insertRow('alarms', atMs, { until_ms: atMs, zone, member, ...alarm, ...texts });
    }
  }
}
