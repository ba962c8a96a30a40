/**
 * Counts TCP payload bytes between clients and servers, in both directions. The kernel's counters
 * add no overhead and treat all systems equally.
 */

import { execFileSync } from 'node:child_process';

/** Since the connections were opened that are there now. */
export function wireBytes(ports: readonly number[]): number {
  if (ports.length === 0) return 0;
  const filter = ports.map((port) => `sport = :${port}`).join(' or ');
  const shown = execFileSync('ss', ['-tinH', 'state', 'established', `( ${filter} )`]);
  return bytesShown(shown.toString());
}

/** Of what `ss -ti` says of connections; it leaves out what is still 0. */
export function bytesShown(text: string): number {
  const counted = [...text.matchAll(/\bbytes_(?:sent|received):(\d+)/g)];
  return counted.reduce((sum, [, bytes]) => sum + Number(bytes), 0);
}
