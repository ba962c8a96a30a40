/**
 * Opens the history file. A file from an earlier version gets the tables and columns that it lacks.
 * A damaged file, or one from a later version, is never overwritten: it is renamed, and its
 * readable rows are copied into a new file.
 */

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { addMissing, backfill, columnsOf, SCHEMA_VERSION, TABLES, type Table } from './schema.ts';

interface OpenedFile {
  readonly database: DatabaseSync;
  /** A warning for the operator, or null. */
  readonly warning: string | null;
}

export const IN_MEMORY = ':memory:';
const PAGE_BYTES = 4096;
/** SQLite checkpoints its write-ahead log at this size, and truncates it to this size. */
const LOG_BYTES = 2 * 1024 * 1024;
/** The part of the size limit that is set aside for the log and for growth between two trims. */
export const RESERVED_BYTES = 2 * LOG_BYTES;
/** Suffixes of the files that make up an SQLite database. */
const FILE_SUFFIXES = ['', '-wal', '-shm'] as const;

/**
 * `maxBytes` is a hard limit, enforced by SQLite. `damage` describes a known defect of the file.
 * System errors are rethrown.
 */
export function openFile(
  path: string,
  maxBytes: number,
  wallMs: number,
  damage: string | null = null,
): OpenedFile {
  if (path === IN_MEMORY) return openAndMigrate(path, maxBytes);
  mkdirSync(dirname(path), { recursive: true });
  let problem = damage;
  try {
    if (problem === null) return openAndMigrate(path, maxBytes);
  } catch (error) {
    if (kindOf(error) === SQLITE_BUSY)
      throw new ForeignFileError(`${path} is in use by another monitor: stop that monitor`);
    problem = damageOf(error);
    if (problem === null) throw error;
  }
  const backupPath = moveToBackup(path, wallMs);
  // The history reveals where each robot was, and SQLite would create it readable by all.
  writeFileSync(path, '', { mode: 0o600 });
  const { database } = openAndMigrate(path, maxBytes);
  const rows = rescue(backupPath, database);
  const kept = rows === 0 ? '' : ` with ${rows} recovered rows`;
  const warning = `${path} ${problem}; it was renamed to ${backupPath}, and a new history was started${kept}`;
  return { database, warning };
}

/** Describes an error that is the file's fault. Null for others, such as a full disk. */
export function damageOf(error: unknown): string | null {
  if (error instanceof UnusableFileError) return error.message;
  return [SQLITE_CORRUPT, SQLITE_NOTADB].includes(kindOf(error)) ? DAMAGED : null;
}

const DAMAGED = 'is damaged';

/** Primary result codes (sqlite.org/rescode.html): the low byte of the error code. */
const SQLITE_BUSY = 5;
const SQLITE_CORRUPT = 11;
const SQLITE_NOTADB = 26;

function kindOf(error: unknown): number {
  return ((error as { errcode?: number }).errcode ?? 0) & 0xff;
}

/** The file is in use or is not a history, and must not be touched. The message is for the user. */
export class ForeignFileError extends Error {
  constructor(what: string) {
    super(`${what}, or choose another file with --history`);
  }
}

/** Limits the renamed copies, which would otherwise fill a failing SD card. */
const MAX_BACKUPS = 3;

/** Renames the database's files, deletes the oldest such copies, and returns the new path. */
function moveToBackup(path: string, wallMs: number): string {
  const prefix = `${basename(path)}.aside-`;
  const stamps = readdirSync(dirname(path))
    .filter((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)))
    .map((name) => Number(name.slice(prefix.length)))
    .sort((one, other) => one - other);
  // The new copy must sort last even if the clock is behind, or it would be the next one deleted.
  const backupPath = `${path}.aside-${Math.max(wallMs, (stamps.at(-1) ?? 0) + 1)}`;
  for (const end of FILE_SUFFIXES) {
    if (existsSync(`${path}${end}`)) renameSync(`${path}${end}`, `${backupPath}${end}`);
    for (const stamp of stamps.slice(0, 1 - MAX_BACKUPS))
      rmSync(`${path}.aside-${stamp}${end}`, { force: true });
  }
  return backupPath;
}

class UnusableFileError extends Error {}

function openAndMigrate(path: string, maxBytes: number): OpenedFile {
  const database = new DatabaseSync(path);
  try {
    // Only one monitor may use a file: two would give the same ids to different events.
    database.exec('PRAGMA busy_timeout = 2000; PRAGMA locking_mode = EXCLUSIVE;');
    // auto_vacuum must be set before the first table exists, or the file never shrinks.
    database.exec(`PRAGMA page_size = ${PAGE_BYTES}; PRAGMA auto_vacuum = INCREMENTAL;`);
    database.exec(`PRAGMA journal_mode = WAL; PRAGMA journal_size_limit = ${LOG_BYTES};
      PRAGMA wal_autocheckpoint = ${LOG_BYTES / PAGE_BYTES};
      PRAGMA synchronous = NORMAL; PRAGMA cache_size = -8000;`);
    const version = pragma(database, 'user_version') as number;
    if (version > SCHEMA_VERSION)
      throw new UnusableFileError(
        `has format version ${version}, but this release supports ${SCHEMA_VERSION}`,
      );
    if (version === 0 && pragma(database, 'table_list(events)') !== undefined)
      throw new ForeignFileError(`${path} is not a Roost history: move it`);
    // Check every page now. Otherwise damage would surface in some query weeks later.
    if (version > 0 && pragma(database, 'quick_check(1)') !== 'ok')
      throw new UnusableFileError(DAMAGED);
    const added = addMissing(database);
    database.exec(`PRAGMA max_page_count = ${Math.ceil(maxBytes / PAGE_BYTES)}`);
    const warning =
      version === 0 || added.length === 0
        ? null
        : `added ${added.join(', ')} to ${path}; earlier records do not have this data`;
    return { database, warning };
  } catch (error) {
    database.close();
    throw error;
  }
}

function pragma(database: DatabaseSync, name: string): unknown {
  return Object.values(database.prepare(`PRAGMA ${name}`).get() ?? {})[0];
}

/** Small, because no rows are written. */
const FALLBACK_BYTES = 1024 * 1024;
/** A full disk can cause either of these result codes. */
const SQLITE_IOERR = 10;
const SQLITE_FULL = 13;

/** An empty in-memory history that answers queries while the disk has no room for a file. */
export function openFallback(): DatabaseSync {
  return openFile(IN_MEMORY, FALLBACK_BYTES, 0).database;
}

/** A full disk is worth retrying, unlike a wrong path. */
export function isDiskFull(error: unknown): boolean {
  const { code = '' } = error as { code?: string };
  return ['ENOSPC', 'EDQUOT'].includes(code) || [SQLITE_IOERR, SQLITE_FULL].includes(kindOf(error));
}

/** If the new file fills up, at most this many copied rows are lost. */
const ROWS_A_TRANSACTION = 5000;

/** Copies the readable rows, and returns their number. Never throws, so that the new history starts. */
function rescue(backupPath: string, database: DatabaseSync): number {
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
