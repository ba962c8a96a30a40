/** The transcript: one line for each record that is of interest to a reader, in order of time. */

import { describeEvent } from '../../monitor/viewer/describe-event.ts';
import { textOf, WORLD } from '../../monitor/viewer/fields.ts';
import type { RecordName, TraceRecord } from '../../src/runtime/trace.ts';
import type { FrameRef } from './frames.ts';
import type { Participants } from './participants.ts';

export interface TranscriptEvent {
  readonly atMs: number;
  /** Index among the members; -1 for the world. */
  readonly member: number;
  readonly sort: RecordName;
  readonly text: string;
  /** The event belongs in the short summary of the run. */
  readonly main: boolean;
}

export interface Transcript {
  readonly events: readonly TranscriptEvent[];
  readonly lines: readonly Line[];
  /** By record index: the record's line, or -1. */
  readonly lineOf: readonly number[];
  /** Records that have no line, since only a replay needs them. */
  readonly leftOut: number;
}

export type Line = FrameRef | { readonly is: 'happening'; readonly event: number };

const MAIN = new Set<RecordName>([
  'fault',
  'heal',
  'start',
  'down',
  'thaw',
  'broken',
  'request',
  'mint',
  'enter',
  'exit',
  'election',
  'alarm',
  'wake',
]);

export function transcriptOf(
  records: readonly TraceRecord[],
  participants: Participants,
  refs: ReadonlyMap<number, FrameRef>,
  isVirtualTime = true,
): Transcript {
  const events: TranscriptEvent[] = [];
  const lines: Line[] = [];
  const lineOf: number[] = [];
  let leftOut = 0;
  records.forEach((record, index) => {
    const ref = refs.get(index);
    const ofWorld = record.from === WORLD;
    // The text gives the end of a lease in seconds since the start of the run.
    const shown = isVirtualTime ? record : ({ ...record, until: null } as never);
    const text = ref ? null : describeEvent(shown, ofWorld);
    if (!ref && text === null) {
      if (!(ofWorld && record.event === 'battery')) leftOut += 1;
      lineOf.push(-1);
      return;
    }
    lineOf.push(lines.length);
    if (ref) {
      lines.push(ref);
      return;
    }
    lines.push({ is: 'happening', event: events.length });
    events.push({
      atMs: record.mono,
      member: participants.indexOf(ofWorld ? memberOf(record) : record.from),
      sort: record.event,
      text: text!,
      main: MAIN.has(record.event) || (record.event === 'leader' && record.leader === record.from),
    });
  });
  return { events, lines, lineOf, leftOut };
}

/** The member that a record of the world is about. Faults stay with the world. */
function memberOf(record: TraceRecord): string | null {
  return record.event === 'fault' ? null : textOf(record, 'member');
}
