/** Measures processor time, which unlike elapsed time hardly depends on the machine's load. */

import { readFileSync } from 'node:fs';

/** Linux reports times to programs in hundredths of a second on every architecture. */
const TICKS_PER_SECOND = 100;

/** The CPU time of this process and of all its descendants that have exited. */
export function cpuSeconds(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  // The process name may contain spaces. utime, stime, cutime and cstime are fields 14 to 17.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND;
}
