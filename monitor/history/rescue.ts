/** Copies the readable rows of a damaged or incompatible history into a new one. */

import { DatabaseSync } from 'node:sqlite';
import { backfill, columnsOf, TABLES, type Table } from './schema.ts';

/** If the new file fills up, at most this many copied rows are lost. */
const ROWS_A_TRANSACTION = 5000;

/** Returns the number of rows copied. Never throws, so that the new history always starts. */
export function rescue(backupPath: string, database: DatabaseSync): number {
  let old: DatabaseSync | null = null;
  let rows = 0;
  try {
    old = new DatabaseSync(backupPath, { readOnly: true });
    for (const table of TABLES) rows += copy(old, database, table);
    backfill(database);
  } catch {
    // The old schema is unreadable, or the new file is full.
  }
  if (database.isTransaction) database.exec('COMMIT');
  old?.close();
  return rows;
}

/**
 * Reads backwards from the newest row and then forwards from the oldest, each time up to a damaged
 * page. Rows in between are lost.
 */
function copy(old: DatabaseSync, database: DatabaseSync, table: Table): number {
  const here = new Set(columnsOf(database, table).map(({ name }) => name));
  const names = columnsOf(old, table).flatMap(({ name }) => (here.has(name) ? [name] : []));
  if (!names.includes('id')) return 0;
  const placeholders = names.map(() => '?').join();
  const insert = database.prepare(
    `INSERT OR IGNORE INTO ${table} (${names.join()}) VALUES (${placeholders})`,
  );
  let rows = 0;
  let lowest = Number.POSITIVE_INFINITY;
  for (const order of ['DESC', 'ASC']) {
    const read = old.prepare(`SELECT ${names.join()} FROM ${table} ORDER BY id ${order}`).iterate();
    for (;;) {
      const row = nextOf(read);
      if (row === 'damaged') break;
      if (row === null || (order === 'ASC' && (row.id as number) >= lowest)) return rows;
      if (order === 'DESC') lowest = row.id as number;
      if (!database.isTransaction) database.exec('BEGIN');
      rows += Number(insert.run(...names.map((name) => row[name]!)).changes);
      if (rows % ROWS_A_TRANSACTION === 0) database.exec('COMMIT');
    }
  }
  return rows;
}

type Row = Record<string, string | number | null>;

/** Null after the last row. */
function nextOf(rows: Iterator<unknown>): Row | null | 'damaged' {
  try {
    const { done, value } = rows.next();
    return done ? null : (value as Row);
  } catch {
    return 'damaged';
  }
}
