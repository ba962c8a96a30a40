/**
 * Formats lines for the systemd journal. The journal adds time and unit itself, but needs the
 * priority as a prefix such as `<3>`, so that `journalctl -p err` shows only errors.
 */

import { fstatSync } from 'node:fs';

/** The syslog priority of each log level. */
const PRIORITIES: Readonly<Record<string, number>> = {
  error: 3,
  warn: 4,
  info: 6,
  debug: 7,
  trace: 7,
};

/**
 * Whether stderr goes to the journal. systemd names its stream as `DEVICE:INODE`. The stream is
 * compared because a child with a redirected stderr still inherits the variable.
 */
export function writesToJournal(
  stream: string | undefined = process.env.JOURNAL_STREAM,
  stat: (descriptor: number) => { dev: number; ino: number } = fstatSync,
): boolean {
  if (stream === undefined) return false;
  try {
    const { dev, ino } = stat(2);
    return stream === `${dev}:${ino}`;
  } catch {
    return false; // stderr is closed
  }
}

/** Prefixes every line with the priority of the log level. The result ends with a line feed. */
export function journalText(level: string, text: string): string {
  const mark = `<${PRIORITIES[level] ?? PRIORITIES.info}>`;
  return `${text
    .trimEnd()
    .split('\n')
    .map((line) => `${mark}${line}\n`)
    .join('')}`;
}
