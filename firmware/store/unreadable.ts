/** Handles unusable files in the state folder, which are never overwritten. */

import { renameSync } from 'node:fs';
import { describeTrouble, StoreError } from './store-error.ts';

/** Renames a damaged file for later inspection, and returns the new path. Throws a StoreError. */
export function keepDamaged(path: string): string {
  const aside = `${path}.damaged-${Date.now()}`;
  try {
    renameSync(path, aside);
  } catch (error) {
    throw new StoreError(describeTrouble('put aside', path, error), { cause: error });
  }
  return aside;
}

/**
 * The error for a file from a later version. The member refuses to start, so the file stays intact
 * and that version can resume from it.
 */
export function laterVersion(path: string, reason: string): StoreError {
  return new StoreError(
    `${path} was written by a later version of roost (${reason}); it is left as it is, and nobody starts without what ` +
      'it remembers: put that version back, or a later one',
  );
}
