/**
 * Lines for the journal of systemd, which knows by itself when a line came and from which unit. What it can't know is
 * how grave it is: that stands in front, as `<3>`, and `journalctl -p err` shows errors alone.
 */

import { fstatSync } from 'node:fs';

/** What syslog calls them. */
const PRIORITIES: Readonly<Record<string, number>> = {
  error: 3,
  warn: 4,
  info: 6,
  debug: 7,
  trace: 7,
};

/**
 * Does stderr go to the journal? systemd says which stream it gave (`DEVICE:INODE`); a child of the process whose
 * stderr was led elsewhere inherits the variable and not the stream.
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

/** Every line of the text with the priority of `level`, one of the log's; ends with a line feed. */
export function journalText(level: string, text: string): string {
  const mark = `<${PRIORITIES[level] ?? PRIORITIES.info}>`;
  return `${text
    .trimEnd()
    .split('\n')
    .map((line) => `${mark}${line}\n`)
    .join('')}`;
}
