/**
 * Keeps the rows of one table that last for a while: alarms, spells or activities.
 *
 * A gap ends every row, with the mark that its end was missed. If the same fact is found after the
 * gap, the row can be resumed. So the file never claims more than the monitor has seen, even if the
 * monitor does not return.
 */

import type { Uncertainty } from '../view/wire.ts';
import { RowWriter } from './clock.ts';
import type { Statements } from './rows.ts';

/** The bits of the column `missed`. */
export const MISSED = { start: 1, end: 2, mayResume: 4 } as const;

export function uncertaintyOf(missed: unknown): Uncertainty {
  return {
    ...((Number(missed) & MISSED.start) !== 0 && { isSinceUnknown: true }),
    ...((Number(missed) & MISSED.end) !== 0 && { isEndUnknown: true }),
  };
}

/** Replaces the column `missed` of a row with the marks that it stands for. */
export function withUncertainty<Row>({ missed, ...row }: Row & { readonly missed: unknown }) {
  return { ...row, ...uncertaintyOf(missed) } as Row;
}

export interface SpanRow {
  readonly id: number;
  readonly at_ms: number;
  readonly until_ms: number | null;
  readonly missed: number | null;
}

interface Span<Fact> {
  readonly row: number;
  fact: Fact;
  /** In running time. */
  readonly sinceMs: number;
  readonly isFromEarlierRun: boolean;
  readonly isStartMissed: boolean;
  /** Its length when a gap began. Null once it is sure to have outlasted the gap. */
  seenMs: number | null;
  isInterrupted: boolean;
}

export class Spans<Fact> extends RowWriter {
  private readonly table: 'alarms' | 'spells' | 'activities';
  private readonly mayResume: (fact: Fact) => boolean;
  private readonly spans = new Map<string, Span<Fact>>();

  constructor(
    table: Spans<Fact>['table'],
    { rows, clock }: RowWriter,
    mayResume: (fact: Fact) => boolean,
  ) {
    super(rows, clock);
    this.table = table;
    this.mayResume = mayResume;
  }

  /** Interrupts the rows that an earlier run left open, at the last time that it wrote. */
  begin<Row extends SpanRow>(statements: Statements, read: (row: Row) => [string, Fact]): void {
    const { table, clock, spans } = this;
    spans.clear();
    const rows = statements
      .of(
        `SELECT * FROM ${table} WHERE until_ms IS NULL OR missed & ${MISSED.mayResume} ORDER BY id DESC`,
      )
      .all() as unknown as Row[];
    if (rows.length === 0) return;
    const update = statements.of(`UPDATE ${table} SET until_ms = ?, missed = ? WHERE id = ?`);
    statements.transaction(() => {
      for (const row of rows) {
        const { id, at_ms: atMs } = row;
        const untilMs = row.until_ms ?? Math.max(atMs, clock.previousEndMs(table, id));
        const start = (row.missed ?? 0) & MISSED.start;
        const [key, fact] = read(row);
        const isKept = this.mayResume(fact) && !spans.has(key);
        update.run(untilMs, start | MISSED.end | (isKept ? MISSED.mayResume : 0), id);
        if (!isKept) continue;
        const times = { sinceMs: clock.runningAt(atMs), seenMs: untilMs - atMs };
        const flags = { isFromEarlierRun: true, isStartMissed: start !== 0, isInterrupted: true };
        spans.set(key, { row: id, fact, ...times, ...flags });
      }
    });
  }

  /** Includes interrupted rows. */
  entries(): IteratorObject<[string, Readonly<Span<Fact>>]> {
    return this.spans.entries();
  }

  get(key: string): Readonly<Span<Fact>> | undefined {
    return this.spans.get(key);
  }

  /** The id of the row, unless it is interrupted. */
  ongoing(key: string): number | null {
    const span = this.spans.get(key);
    return span && !span.isInterrupted ? span.row : null;
  }

  /** Writes a row with these further `columns`. Any previous one for the key must have ended. */
  open(
    key: string,
    fact: Fact,
    { atMs, isStartMissed }: { readonly atMs: number; readonly isStartMissed: boolean },
    columns: Readonly<Record<string, string | number | null>>,
  ): void {
    const sinceMs = this.clock.runningAt(atMs);
    const missed = isStartMissed ? MISSED.start : null;
    const row = this.rows.insertRow(this.table, atMs, { missed, ...columns });
    const flags = { isFromEarlierRun: false, isStartMissed, isInterrupted: false };
    this.spans.set(key, { row, fact, sinceMs, seenMs: null, ...flags });
  }

  /** The fact still holds. Unless that `isSure`, it may be a state from before the gap. */
  keep(key: string, isSure: boolean, fact?: Fact): void {
    const span = this.spans.get(key);
    if (!span) return;
    if (span.isInterrupted) this.write(span, null, 0);
    span.isInterrupted = false;
    span.fact = fact ?? span.fact;
    if (isSure) span.seenMs = null;
  }

  end(key: string, atMs: number): void {
    const span = this.spans.get(key);
    if (!span) return;
    this.spans.delete(key);
    const lengthMs = span.seenMs ?? this.lengthOf(span, this.clock.runningAt(atMs));
    this.write(span, lengthMs, span.seenMs === null ? 0 : MISSED.end);
  }

  /** A gap has begun at `sinceMs`, in running time. */
  interrupt(sinceMs: number): void {
    for (const [key, span] of this.spans) {
      span.seenMs ??= this.lengthOf(span, sinceMs);
      this.retract(key);
    }
  }

  /** Ends the row where it was last sure, but lets it resume. */
  retract(key: string): void {
    const span = this.spans.get(key)!;
    span.isInterrupted = true;
    this.write(span, span.seenMs, MISSED.end | (this.mayResume(span.fact) ? MISSED.mayResume : 0));
  }

  private lengthOf({ sinceMs, isFromEarlierRun }: Span<Fact>, nowMs: number): number {
    return Math.max(0, nowMs - sinceMs + (isFromEarlierRun ? this.clock.startErrorMs : 0));
  }

  /** Takes the duration, which a step of the wall clock cannot change. */
  private write(span: Span<Fact>, lengthMs: number | null, missed: number): void {
    this.rows.add(
      `UPDATE ${this.table} SET until_ms = at_ms + ?, missed = ? WHERE id = ?`,
      ...[lengthMs, missed | (span.isStartMissed ? MISSED.start : 0) || null, span.row],
    );
  }
}
