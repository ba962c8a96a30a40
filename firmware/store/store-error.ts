/** Errors of durable state, with messages that give the cause, the path and the fix. */

import { errorMessage } from '../../src/common/format.ts';

/** Durable state could not be read or saved. The message is for the user. */
export class StoreError extends Error {
  override readonly name = 'StoreError';
}

const DENIED = 'give the user that runs Roost read and write access to the directory';
const IN_THE_WAY = 'move that file, or set state to a different directory';

const HINTS: Readonly<Record<string, readonly [what: string, fix: string]>> = {
  ENOSPC: ['the disk is full', 'free up some space'],
  EDQUOT: ['the disk quota is exceeded', 'free up some space, or raise the quota'],
  EIO: ['the disk reported an I/O error', 'check dmesg, and replace the SD card or disk'],
  EROFS: [
    'the file system is read-only',
    'remount it read-write, or replace the disk if it has errors',
  ],
  EACCES: ['permission denied', DENIED],
  EPERM: ['permission denied', DENIED],
  ENOENT: ['the directory no longer exists', 'create it again, or restart Roost to recreate it'],
  ENOTDIR: ['part of the path is a file, not a directory', IN_THE_WAY],
  EEXIST: ['a file with that name already exists', IN_THE_WAY],
  EISDIR: ['it is a directory, not a file', 'move or rename that directory'],
  EMFILE: ['too many files are open', 'raise the limit (ulimit -n)'],
  ENFILE: ['too many files are open on this machine', 'close some programs'],
};

/** `cannot save /state/r1.state: the disk is full (ENOSPC); free up some space`. */
export function describeFileError(verb: string, path: string, error: unknown): string {
  const code = (error as NodeJS.ErrnoException | null)?.code;
  const known = code === undefined ? undefined : HINTS[code];
  if (known === undefined) return `cannot ${verb} ${path}: ${errorMessage(error)}`;
  return `cannot ${verb} ${path}: ${known[0]} (${code}); ${known[1]}`;
}

export function fileError(verb: string, path: string, cause: unknown): StoreError {
  return new StoreError(describeFileError(verb, path, cause), { cause });
}

/**
 * The error for a file from a later version. The member refuses to start, so the file stays intact
 * and that version can resume from it.
 */
export function laterVersionError(path: string, reason: string): StoreError {
  return new StoreError(
    `${path} was written by a newer version of Roost (${reason}); the member cannot start without ` +
      'this file and has not changed it, so install that version or a newer one',
  );
}
