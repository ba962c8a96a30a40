/**
 * Queues rows and writes them in one transaction, because a transaction costs as much as a hundred
 * rows. The queue is bounded: excess rows are dropped and counted.
 */

import type { DatabaseSync, StatementSync } from 'node:sqlite';

type Value = string | number | null;

interface QueuedRow {
  readonly sql: string;
  readonly values: readonly Value[];
}

export class RowQueue {
  private readonly maxRows: number;
  private waiting: QueuedRow[] = [];
  private lostRows = 0;

  constructor(maxRows: number) {
    this.maxRows = maxRows;
  }

  /** Rows dropped because the queue was full or writing failed. */
  get lost(): number {
    return this.lostRows;
  }

  add(sql: string, ...values: Value[]): void {
    if (this.waiting.length >= this.maxRows) this.lostRows += 1;
    else this.waiting.push({ sql, values });
  }

  /** Discards the queued rows. */
  drop(): void {
    this.lostRows += this.waiting.length;
    this.waiting = [];
  }

  /** Writes all rows in one transaction. On an SQLite error it throws, and the rows stay queued. */
  writeTo(database: DatabaseSync, prepared: Statements): void {
    if (this.waiting.length === 0) return;
    database.exec('BEGIN');
    try {
      for (const { sql, values } of this.waiting) prepared.of(sql).run(...values);
      database.exec('COMMIT');
    } catch (error) {
      // SQLite rolls back automatically for some errors.
      if (database.isTransaction) database.exec('ROLLBACK');
      throw error;
    }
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
    const known = this.known.get(sql);
    if (known) return known;
    const statement = this.database.prepare(sql);
    this.known.set(sql, statement);
    return statement;
  }
}
