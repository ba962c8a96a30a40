/** Reads files that may be missing, unreadable or invalid, for callers that can do without them. */

import { realpathSync } from 'node:fs';
import { ConfigError } from '../../firmware/index.ts';

/** Null if `read` throws. */
export function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}

/** Null if `load` throws a ConfigError. Other errors pass. */
export function unlessInvalid<T>(load: () => T): T | null {
  try {
    return load();
  } catch (error) {
    if (error instanceof ConfigError) return null;
    throw error;
  }
}

/** The path without links, or the path itself if it does not exist. */
export function realPath(path: string): string {
  return orNull(() => realpathSync(path)) ?? path;
}
