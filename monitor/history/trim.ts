/**
 * Keeps the history within its age and size limits. Old rows are deleted in small steps, so that
 * the hub is never blocked for more than milliseconds.
 */

import type { DatabaseSync } from 'node:sqlite';
import { TABLES, type Table } from './schema.ts';

/** Rows deleted per step, which takes a few milliseconds. */
const ROWS_A_STEP = 300;
/** Pages returned to the file system per step. */
const PAGES_A_STEP = 100;
/** These tables fill the file. The others are small and are trimmed by age only. */
const BULKY: readonly Table[] = ['events', 'frames', 'samples', 'stays', 'figures'];

interface TrimBounds {
  /** Rows older than this are deleted. */
  readonly beforeMs: number;
  readonly maxBytes: number;
}

/** One step. True while there is more to do. */
export function trimStep(database: DatabaseSync, { beforeMs, maxBytes }: TrimBounds): boolean {
  let more = false;
  for (const table of TABLES) {
    const gone = database
      .prepare(
        `DELETE FROM ${table} WHERE id IN (SELECT id FROM ${table} ORDER BY id LIMIT ${ROWS_A_STEP}) AND at_ms < ?`,
      )
      .run(beforeMs).changes;
    more ||= gone === ROWS_A_STEP;
  }
  if (usedBytes(database) > maxBytes) {
    const table = framesDominate(database) ? 'frames' : oldestOf(database);
    if (table !== null) {
      database.exec(
        `DELETE FROM ${table} WHERE id IN (SELECT id FROM ${table} ORDER BY id LIMIT ${ROWS_A_STEP})`,
      );
      more ||= usedBytes(database) > maxBytes;
    }
  }
  database.exec(`PRAGMA incremental_vacuum(${PAGES_A_STEP})`);
  return more;
}

/** The file's size without its free pages. */
export function usedBytes(database: DatabaseSync): number {
  const pragma = (name: string) =>
    Object.values(database.prepare(`PRAGMA ${name}`).get() as Record<string, number>)[0]!;
  return (pragma('page_count') - pragma('freelist_count')) * pragma('page_size');
}

/** The time of the oldest row; null if there are no rows. */
export function oldestMs(database: DatabaseSync): number | null {
  const times = TABLES.map((table) => firstMs(database, table)).filter((at) => at !== null);
  return times.length === 0 ? null : Math.min(...times);
}

/**
 * A large swarm sends a thousand frames a second. Trimmed by age only, frames would displace the
 * more informative events, so they are limited to half of the rows.
 */
function framesDominate(database: DatabaseSync): boolean {
  const others = BULKY.filter((table) => table !== 'frames');
  return (
    rowsOf(database, 'frames') > others.reduce((sum, table) => sum + rowsOf(database, table), 0)
  );
}

/** Rows are deleted in id order, so the id range gives the count without a scan. */
function rowsOf(database: DatabaseSync, table: Table): number {
  const row = database
    .prepare(`SELECT (SELECT max(id) FROM ${table}) - (SELECT min(id) FROM ${table}) + 1 AS count`)
    .get() as { count: number | null };
  return row.count ?? 0;
}

function oldestOf(database: DatabaseSync): Table | null {
  let oldest: Table | null = null;
  let oldestAtMs = Number.POSITIVE_INFINITY;
  for (const table of BULKY) {
    const atMs = firstMs(database, table);
    if (atMs === null || atMs >= oldestAtMs) continue;
    oldest = table;
    oldestAtMs = atMs;
  }
  return oldest;
}

function firstMs(database: DatabaseSync, table: Table): number | null {
  const row = database.prepare(`SELECT at_ms FROM ${table} ORDER BY id LIMIT 1`).get();
  return row === undefined ? null : (row as { at_ms: number }).at_ms;
}
