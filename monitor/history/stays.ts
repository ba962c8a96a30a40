/**
 * Writes the fold's stays. Times are kept as running time (clock.ts) and written relative to the
 * stay's start, so a step of the wall clock cannot change a duration.
 */

import type { StayRecord } from '../view/records.ts';
import { RowWriter } from './clock.ts';
import type { Statements } from './rows.ts';
import { MISSED, type SpanRow } from './spans.ts';

/** The row of a robot's latest stay in one place. */
interface Written {
  readonly serial: number;
  readonly id: number;
  readonly table: 'stays' | 'passages';
  /** In running time. */
  sinceMs: number;
  isStartMissed: boolean;
  /** What an earlier run has written about the same stay. */
  readonly earlier: StayRow | null;
  reason: string | null;
  isOngoing: boolean;
  /** An operator has released the pad, so the end of the lease is no sign of the robot. */
  isRevoked: boolean;
}

export interface StayRow extends SpanRow {
  readonly seen_ms: number | null;
  readonly robot: string;
  readonly pad: string;
  readonly reason: string | null;
  readonly standby: number | null;
  readonly battery_before: number | null;
  readonly battery_after: number | null;
  readonly notes: string | null;
}

const MAX_WRITTEN = 80_000;
const RESUME_WITHIN_MS = 86_400_000;

const TIMES = 'until_ms = at_ms + ?, lease_ms = at_ms + ?, seen_ms = at_ms + ?, missed = ?';
const UPDATE_PASSAGE = `UPDATE passages SET ${TIMES}, reason = ? WHERE id = ?`;
const UPDATE_STAY = `UPDATE stays SET ${TIMES}, reason = ?, standby = ?,
  battery_before = ?, battery_after = ?, notes = ?, wait_ms = coalesce(?, wait_ms) WHERE id = ?`;
const UNFINISHED = `SELECT * FROM (SELECT * FROM stays WHERE robot = ? ORDER BY at_ms DESC LIMIT 1)
  WHERE pad = ? AND epoch IS ? AND counter IS ? AND (until_ms IS NULL OR reason = 'restarted')
    AND coalesce(seen_ms, lease_ms) >= ?`;

export class StayRecorder extends RowWriter {
  /** By pad and robot. */
  private readonly written = new Map<string, Written>();

  begin(): void {
    this.written.clear();
  }

  /** The row ids of the stays in progress. */
  ongoing(table: Written['table']): number[] {
    return [...this.written.values()].flatMap((row) =>
      row.isOngoing && row.table === table ? row.id : [],
    );
  }

  /** A gap has begun. A stay is in progress again once the fold has news of it. */
  interrupt(): void {
    for (const row of this.written.values()) row.isOngoing = false;
  }

  /** An operator has sent `release` to this member, which may be a pad. */
  revoke(member: string): void {
    for (const [key, row] of this.written)
      if (row.reason === 'offline' && key.startsWith(`${member} `)) row.isRevoked = true;
  }

  take(stay: StayRecord, statements: Statements): void {
    const { clock } = this;
    const row = this.rowOf(stay, statements);
    if (row === null || (row.isRevoked && stay.reason === null && !stay.isOngoing)) return;
    if (row.isStartMissed && !stay.isSinceUnknown) {
      const byMs = Math.round(clock.runningAt(stay.sinceMs) - this.sinceMsOf(row));
      this.rows.add(`UPDATE ${row.table} SET at_ms = at_ms + ? WHERE id = ?`, byMs, row.id);
      [row.sinceMs, row.isStartMissed] = [row.sinceMs + byMs, false];
    }
    [row.reason, row.isOngoing] = [stay.reason, stay.isOngoing];
    const times = [stay.endedAtMs, stay.leaseEndsAtMs, stay.seenAtMs].map((atMs) =>
      atMs === null ? null : Math.max(0, Math.round(clock.runningAt(atMs) - this.sinceMsOf(row))),
    );
    const common = [...times, row.isStartMissed ? MISSED.start : null, stay.reason];
    if (row.table === 'passages') {
      this.rows.add(UPDATE_PASSAGE, ...common, row.id);
      return;
    }
    const { battery_before: before = null, battery_after: after = null, notes } = row.earlier ?? {};
    const levels = [before ?? stay.batteryBefore, stay.batteryAfter ?? after];
    this.rows.add(
      UPDATE_STAY,
      ...[...common, stay.isStandby ? 1 : null],
      ...levels.map((level) => (level === null ? null : Math.round(level))),
      [...new Set([...(notes?.split(' ') ?? []), ...stay.notes])].join(' ') || null,
      ...[stay.waitMs, row.id],
    );
  }

  private sinceMsOf({ sinceMs, earlier }: Written): number {
    return sinceMs - (earlier ? this.clock.startErrorMs : 0);
  }

  /** Finds the stay's row, continues that of an earlier run, or begins one. */
  private rowOf(stay: StayRecord, statements: Statements): Written | null {
    const { serial, robot, pad, zone, sinceMs } = stay;
    const key = `${pad} ${robot}`;
    const known = this.written.get(key);
    if (known ? known.serial >= serial : this.written.size >= MAX_WRITTEN)
      return known?.serial === serial ? known : null;
    const table = stay.isCorridor ? 'passages' : 'stays';
    const [epoch = null, counter = null] = stay.fence ?? [];
    const mayContinue = !known && !stay.isEntrySeen && table === 'stays';
    const found = mayContinue
      ? statements.of(UNFINISHED).get(robot, pad, epoch, counter, sinceMs - RESUME_WITHIN_MS)
      : undefined;
    const earlier = found as StayRow | undefined;
    const row: Written = {
      ...{ serial, table, earlier: earlier ?? null },
      sinceMs: this.clock.runningAt(earlier?.at_ms ?? sinceMs),
      id:
        earlier?.id ??
        this.rows.insertRow(table, Math.round(sinceMs), { zone, robot, pad, epoch, counter }),
      isStartMissed: earlier ? earlier.missed === MISSED.start : stay.isSinceUnknown,
      ...{ reason: null, isOngoing: false, isRevoked: false },
    };
    this.written.set(key, row);
    return row;
  }
}
