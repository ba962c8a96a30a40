/**
 * Queues rows and writes them in one transaction, because a transaction costs as much as a hundred
 * rows. The queue is bounded: excess rows are dropped and counted.
 */

import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { NO_IDS, type RowIds, TABLES, type Table } from './schema.ts';

type Value = string | number | null;

/** Inclusive at both ends. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

interface QueuedRow {
  readonly sql: string;
  readonly values: readonly Value[];
}

export class RowQueue {
  /** Rows dropped because the queue was full or writing failed. */
  lost = 0;
  private readonly maxRows: number;
  private waiting: QueuedRow[] = [];
  private readonly ids = { ...NO_IDS };

  constructor(maxRows: number) {
    this.maxRows = maxRows;
  }

  get isEmpty(): boolean {
    return this.waiting.length === 0;
  }

  get lastIds(): RowIds {
    return this.ids;
  }

  /** Continues after the ids of a file. Queued rows are dropped if their ids may be taken. */
  continueAfter(ids: RowIds): void {
    if (TABLES.some((table) => ids[table] > 0)) this.drop();
    for (const table of TABLES) this.ids[table] = Math.max(this.ids[table], ids[table]);
  }

  /** Queues a new row and returns its id, which is the first parameter of `sql`. */
  insert(table: Table, sql: string, ...values: Value[]): number {
    this.ids[table] += 1;
    this.add(sql, this.ids[table], ...values);
    return this.ids[table];
  }

  /** Like `insert`, for rows that are rare enough to build their statement each time. */
  insertRow(table: Table, atMs: number, columns: Readonly<Record<string, Value>>): number {
    const sql = insertInto(table, Object.keys(columns).join(', '));
    return this.insert(table, sql, atMs, ...Object.values(columns));
  }

  add(sql: string, ...values: Value[]): void {
    if (this.waiting.length >= this.maxRows) this.lost += 1;
    else this.waiting.push({ sql, values });
  }

  /** Discards the queued rows. */
  drop(): void {
    this.lost += this.waiting.length;
    this.waiting = [];
  }

  /** Writes all rows and calls `also` in one transaction. If it throws, the rows stay queued. */
  writeTo(statements: Statements, also?: () => void): void {
    statements.transaction(() => {
      for (const { sql, values } of this.waiting) statements.of(sql).run(...values);
      also?.();
    });
    this.waiting = [];
  }
}

/** A cache of prepared statements, keyed by their SQL. */
export class Statements {
  private readonly database: DatabaseSync;
  private readonly known = new Map<string, StatementSync>();

  constructor(database: DatabaseSync) {
    this.database = database;
  }

  of(sql: string): StatementSync {
    return this.known.get(sql) ?? this.known.getOrInsert(sql, this.database.prepare(sql));
  }

  transaction<Result>(act: () => Result): Result {
    const { database } = this;
    database.exec('BEGIN');
    try {
      const result = act();
      database.exec('COMMIT');
      return result;
    } catch (error) {
      // SQLite rolls back automatically for some errors.
      if (database.isTransaction) database.exec('ROLLBACK');
      throw error;
    }
  }
}

export function insertInto(table: Table, columns: string): string {
  return `INSERT INTO ${table} (id, at_ms, ${columns}) VALUES (?, ?, ${columns.replace(/\w+/g, '?')})`;
}
