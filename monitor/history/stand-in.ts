/** An empty in-memory history that answers queries while the disk has no room for a file. */

import type { DatabaseSync } from 'node:sqlite';
import { IN_MEMORY, openFile } from './open.ts';

/** Small, because no rows are written. */
const BYTES = 1024 * 1024;
/** Primary result codes (sqlite.org/rescode.html). A full disk can cause either. */
const SQLITE_IOERR = 10;
const SQLITE_FULL = 13;

export function openStandIn(): DatabaseSync {
  return openFile(IN_MEMORY, BYTES, 0).database;
}

/** A full disk is worth retrying, unlike a wrong path. */
export function isFull(error: unknown): boolean {
  const { code, errcode = 0 } = error as { code?: string; errcode?: number };
  return (
    ['ENOSPC', 'EDQUOT'].includes(code ?? '') ||
    [SQLITE_IOERR, SQLITE_FULL].includes(errcode & 0xff)
  );
}
