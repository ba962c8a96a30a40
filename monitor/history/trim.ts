/**
 * Keeps the history within its age and size limits. Rows are deleted in small steps, so that the
 * monitor is never blocked for more than milliseconds. The size limit goes by the order of writing and
 * not by timestamps, so a wrong clock cannot affect it.
 */

import type { DatabaseSync } from 'node:sqlite';
import type { Expiry } from './clock.ts';
import type { Statements } from './rows.ts';
import { TABLES, type Table } from './schema.ts';

/** Rows deleted per step, which takes a few milliseconds. */
const ROWS_A_STEP = 300;
/** Pages returned to the file system per step. */
const PAGES_A_STEP = 100;

/**
 * A table's guaranteed share of the size limit, and the text columns that determine the size of a
 * row. Those that are indexed count twice.
 */
type Budget = readonly [share: number, texts: string];

/**
 * Detail is trimmed until all of it is down to its share, and only then the records, so these can
 * fill about three quarters of the file.
 */
const DETAIL = {
  frames: [0.02, 'zone, member, kind, receiver, pad'],
  events: [0.05, 'zone, member, event, pad, what'],
  activities: [0.03, 'member, member, activity'],
  passages: [0.02, 'zone, pad, robot'],
  samples: [0.08, 'member, member'],
  figures: [0.04, 'radio_share'],
} as const;
const BUDGETS: Readonly<Record<Table, Budget>> = {
  ...DETAIL,
  stays: [0.5, 'zone, pad, pad, robot, robot, reason'],
  alarms: [0.15, 'alarm, kind, severity, zone, member, member, pad, pad, text, mend, code'],
  spells: [0.06, 'member, member, kind, pad, reason'],
  marks: [0.02, 'zone, what, member, pad, text'],
  commands: [0.02, 'asked_by, verb, member, member, reason, outcome, error, argument'],
  watches: [0.01, 'gap'],
};
/** A row's numbers, headers and index entries. */
const FIXED_BYTES = 45;
const SAMPLED_ROWS = 16;

/** Deletes some of a table's expired rows. True while there are more. */
export function expireStep(statements: Statements, table: Table, expiry: Expiry): boolean {
  // Usually nothing has expired, which two index lookups can tell.
  const firstMs = oldestMs(statements, Number.MIN_SAFE_INTEGER, [table]);
  if (firstMs === null) return false;
  if (firstMs >= expiry.beforeMs && firstId(statements, table)! > expiry.ids[table]) return false;
  const { changes } = statements
    .of(
      `DELETE FROM ${table} WHERE id IN (${oldestRows(table)}) AND (+at_ms < ? OR +id <= ? AND +at_ms > ?)`,
    )
    .run(expiry.beforeMs, expiry.ids[table], expiry.nowMs);
  return changes === ROWS_A_STEP;
}

/** Deletes some rows if the history is too large. True while it still is. */
export function shrinkStep(statements: Statements, maxBytes: number): boolean {
  if (usedBytes(statements) <= maxBytes) return false;
  const table = fullestOf(statements, DETAIL, maxBytes) ?? fullestOf(statements, BUDGETS, 0);
  if (table === null) return false;
  statements.of(`DELETE FROM ${table} WHERE id IN (${oldestRows(table)})`).run();
  return usedBytes(statements) > maxBytes;
}

/** Returns some free pages to the file system. */
export function vacuumStep(database: DatabaseSync): void {
  database.exec(`PRAGMA incremental_vacuum(${PAGES_A_STEP})`);
}

/** The file's size without its free pages. */
export function usedBytes(statements: Statements): number {
  const pragma = (name: string) => statements.of(`PRAGMA ${name}`).get()![name] as number;
  return (pragma('page_count') - pragma('freelist_count')) * pragma('page_size');
}

/** The time of the oldest row from `floorMs` on; null if there is none. */
export function oldestMs(
  statements: Statements,
  floorMs: number,
  tables: readonly Table[] = TABLES,
): number | null {
  const times = tables.flatMap((table) => {
    // Samples have no index by time alone.
    const rows = table === 'samples' ? '(SELECT at_ms FROM samples ORDER BY id LIMIT 1)' : table;
    const row = statements.of(`SELECT min(at_ms) AS at FROM ${rows} WHERE at_ms >= ?`).get(floorMs);
    return (row!.at as number | null) ?? [];
  });
  return times.length === 0 ? null : Math.min(...times);
}

export function firstId(statements: Statements, table: Table): number | null {
  return statements.of(`SELECT min(id) AS id FROM ${table}`).get()!.id as number | null;
}

function oldestRows(table: Table): string {
  return `SELECT id FROM ${table} ORDER BY id LIMIT ${ROWS_A_STEP}`;
}

/** The table that exceeds its share of `totalBytes` by the largest factor; null if none does. */
function fullestOf(
  statements: Statements,
  among: Partial<typeof BUDGETS>,
  totalBytes: number,
): Table | null {
  let fullest: Table | null = null;
  let most = totalBytes;
  for (const table of Object.keys(among) as Table[]) {
    const scaled = bytesOf(statements, table) / BUDGETS[table][0];
    if (scaled > most) [fullest, most] = [table, scaled];
  }
  return fullest;
}

/** An estimate from the id range and a few evenly spaced rows. Measuring would read every page. */
function bytesOf(statements: Statements, table: Table): number {
  const { first, count } = statements
    .of(
      `SELECT first, last - first + 1 AS count FROM
       (SELECT (SELECT min(id) FROM ${table}) AS first, (SELECT max(id) FROM ${table}) AS last)`,
    )
    .get() as { first: number; count: number | null };
  if (count === null) return 0;
  const ids = Array.from({ length: SAMPLED_ROWS }, (_, index) =>
    Math.floor(first + (index * count) / SAMPLED_ROWS),
  );
  const { bytes } = statements
    .of(
      // Ids of rows that were never written count as empty rows.
      `SELECT total(octet_length(concat(${BUDGETS[table][1]})) + ${FIXED_BYTES}) AS bytes
       FROM json_each(?) AS sampled CROSS JOIN ${table} ON ${table}.id = sampled.value`,
    )
    .get(JSON.stringify(ids)) as { bytes: number };
  return (count * bytes) / SAMPLED_ROWS;
}
