/** Selects and formats the entries that `roost logs` prints. */

import type { LogbookEntry } from '../../monitor/view/logbook.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { onStopSignal } from '../cli/errors.ts';
import { localZone } from './time-zone.ts';

const MARKS: Readonly<Record<LogbookEntry['severity'], string>> = {
  critical: '!!',
  warning: '! ',
  info: '  ',
};

/** The entries that have begun or ended since the previous reply, oldest first. */
export function newEntries(
  entries: readonly LogbookEntry[],
  previous: readonly LogbookEntry[],
): LogbookEntry[] {
  const known = new Set(previous.map(keyOf));
  return entries
    .filter((entry) => !known.has(keyOf(entry)))
    .reverse()
    .sort((a, b) => a.atMs - b.atMs);
}

/** The text of an ongoing alarm changes with each percent of battery, which is not news. */
function keyOf({ id, untilMs, text }: LogbookEntry): string {
  return untilMs === null ? id : `${id} ${text}`;
}

/** `2026-03-04 14:02:07 !  waited 35 min because p2 is on hold`, in local time. */
export function lineOf(
  { kind, severity, code, untilMs, text }: LogbookEntry,
  atMs: number,
): string {
  const hasCode = code !== null && (kind === 'alarm' || (kind === 'charge' && code !== 'done'));
  const suffix = `${hasCode ? ` [${code}]` : ''}${untilMs === null ? ' (ongoing)' : ''}`;
  return plainLine(`${localTime(atMs)} ${MARKS[severity] ?? MARKS.info} ${text}${suffix}`);
}

export function localTime(atMs: number): string {
  return new Date(atMs + localZone(atMs)).toISOString().slice(0, 19).replace('T', ' ');
}

/** Following has no other end, so being stopped is a success. */
export function onInterruption(stop: () => void): void {
  onStopSignal(stop);
  // The reader of a pipe, such as head, has exited.
  process.stdout.on('error', stop);
}
