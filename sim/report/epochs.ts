/** The leader and epoch that each member follows over time. They differ during a partition. */

import { isOfWorld, numberOf, textOf, WORLD } from '../../monitor/viewer/fields.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

export interface EpochSpan extends Span {
  readonly member: string;
  /** The leader according to this member; the member itself while it leads. */
  readonly leader: string;
  readonly epoch: number;
  /** Index of the record that began the span. */
  readonly record: number;
}

/** The spans of all members, ordered by their ends. */
export function epochsOf(records: readonly TraceRecord[], endMs: number): readonly EpochSpan[] {
  const known = new Map<string, Omit<EpochSpan, 'toMs'>>();
  const spans: EpochSpan[] = [];
  const close = (member: string, toMs: number): void => {
    const span = known.get(member);
    known.delete(member);
    if (span) spans.push({ ...span, toMs });
  };
  records.forEach((record, index) => {
    const { mono: atMs, from } = record;
    if (isOfWorld(record, 'down')) close(textOf(record, 'member') ?? '', atMs);
    if (from === WORLD || record.event !== 'leader') return;
    const leader = textOf(record, 'leader') ?? '?';
    const epoch = numberOf(record, 'epoch') ?? 0;
    const before = known.get(from);
    if (before?.leader === leader && before.epoch === epoch) return;
    close(from, atMs);
    known.set(from, { member: from, leader, epoch, fromMs: atMs, record: index });
  });
  for (const member of [...known.keys()]) close(member, endMs);
  return spans;
}

/** The spans in which a member believed itself to be the leader. */
export function leadershipsOf(spans: readonly EpochSpan[]): readonly EpochSpan[] {
  return spans.filter(({ member, leader }) => member === leader);
}
