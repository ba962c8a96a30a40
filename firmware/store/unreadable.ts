/** Handles unusable files in the state folder, which are never overwritten. */

import { renameSync } from 'node:fs';
import { describeFileError, StoreError } from './store-error.ts';

/** Renames a damaged file for later inspection, and returns the new path. Throws a StoreError. */
export function keepDamaged(path: string): string {
  const keptPath = `${path}.damaged-${Date.now()}`;
  try {
    renameSync(path, keptPath);
  } catch (error) {
    throw new StoreError(describeFileError('rename the damaged file', path, error), {
      cause: error,
    });
  }
  return keptPath;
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
