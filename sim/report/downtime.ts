/**
 * When each member was down or frozen. A member counts as running at all other times, including
 * before its first record, because the trace may begin in the middle of a run.
 */

import { isOfWorld, textOf, textsOf, WORLD } from '../../monitor/viewer/fields.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

interface DowntimeSpan extends Span {
  readonly member: string;
  readonly state: 'down' | 'frozen';
  /** The reason, if the trace has one. */
  readonly reason: string;
  /** Index of the record that began the span; -1 for a member that has not started yet. */
  readonly record: number;
}

type Opened = Omit<DowntimeSpan, 'toMs'>;

/** In order of their ends. */
export function downtimesOf(
  records: readonly TraceRecord[],
  { fromMs, toMs }: Span,
): readonly DowntimeSpan[] {
  const open = new Map<string, Opened>();
  const heardOf = new Set<string>();
  const spans: DowntimeSpan[] = [];
  const close = (member: string, atMs: number): void => {
    const opened = open.get(member);
    open.delete(member);
    if (opened && opened.fromMs < atMs) spans.push({ ...opened, toMs: atMs });
  };
  records.forEach((record, index) => {
    const { mono: atMs } = record;
    const begin = (member: string, state: 'down' | 'frozen', reason: string): void => {
      heardOf.add(member);
      if (open.get(member)?.state === state) return;
      close(member, atMs);
      open.set(member, { member, state, reason, fromMs: atMs, record: index });
    };
    if (record.from !== WORLD) heardOf.add(record.from);
    else if (isOfWorld(record, 'fault') && record.fault === 'freeze')
      for (const member of frozenBy(record)) begin(member, 'frozen', 'frozen');
    const member = record.from === WORLD ? textOf(record, 'member') : null;
    if (member === null) return;
    if (record.event === 'down') begin(member, 'down', textOf(record, 'reason') ?? 'stopped');
    else if (record.event === 'freeze') begin(member, 'frozen', 'frozen');
    else if (record.event === 'start' || record.event === 'thaw') {
      // A member whose first record is its start has been down since the beginning.
      if (record.event === 'start' && !heardOf.has(member))
        open.set(member, { member, state: 'down', reason: 'not started yet', fromMs, record: -1 });
      heardOf.add(member);
      close(member, atMs);
    }
  });
  for (const member of [...open.keys()]) close(member, toMs);
  return spans;
}

function frozenBy(record: TraceRecord): string[] {
  const member = textOf(record, 'member');
  return member === null ? textsOf(record, 'members') : [member];
}
