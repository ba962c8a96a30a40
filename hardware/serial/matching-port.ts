/**
 * Resolves a port name with a `*`. The names in /dev/serial/by-id contain a serial number, so robots
 * that share a program need a pattern.
 */

import { globSync } from 'node:fs';

/** Without a match, the pattern is returned, and opening it reports the available ports. */
export function matchingPort(pattern: string): string {
  const paths = pattern.includes('*') ? globSync(pattern).sort() : [];
  if (paths.length <= 1) return paths[0] ?? pattern;
  throw new Error(`serial port ${pattern} is ambiguous; use one of ${paths.join(', ')}`);
}
