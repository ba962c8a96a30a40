/** Formats paths for messages. */

import { relative, sep } from 'node:path';
import { pathArgument } from '../platform/command-line.ts';

/** Relative for a path below the working folder, absolute otherwise. */
export function shownPath(path: string): string {
  const near = relative(process.cwd(), path);
  return near === '' || near === '..' || near.startsWith(`..${sep}`) ? path : pathArgument(near);
}
