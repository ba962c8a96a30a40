/** The transcript, with a line for each record of interest in order of time, and its summaries. */

import { describeEvent } from '../../monitor/viewer/describe-event.ts';
import { textOf, WORLD } from '../../monitor/viewer/fields.ts';
import type { RecordName, TraceRecord } from '../../src/runtime/trace.ts';
import type { FrameRef } from './frames.ts';
import type { Participants } from './participants.ts';

interface TranscriptEvent {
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

export interface StoryLine {
  readonly atMs: number;
  /** The name of the member; empty for the world. */
  readonly who: string;
  readonly text: string;
  /** How many identical events followed each other. */
  readonly times: number;
  /** Other members that did the same immediately afterwards. */
  readonly others: readonly string[];
  /** Line of the transcript. */
  readonly line: number;
}

/** Events that help to explain a failure, in addition to the main ones. */
const CLOSE_UP = new Set<RecordName>([
  'admit',
  'readmit',
  'waiting',
  'release',
  'refuse',
  'token',
  'suspect',
  'stop',
  'freeze',
]);

/** The last events up to `atMs`, oldest first. Repetitions collapse into one line. */
export function lastBefore(
  transcript: Transcript,
  members: readonly string[],
  atMs: number,
  count: number,
): readonly StoryLine[] {
  const isRelevant = (event: TranscriptEvent): boolean =>
    event.atMs <= atMs && (event.main || CLOSE_UP.has(event.sort));
  return storyOf(transcript, members, isRelevant).slice(-count);
}

/** The last `count` main events of the run, oldest first. */
export function mainEvents(
  transcript: Transcript,
  members: readonly string[],
  count: number,
): { readonly lines: readonly StoryLine[]; readonly leftOut: number } {
  const lines = storyOf(transcript, members, ({ main }) => main);
  return { lines: lines.slice(-count), leftOut: Math.max(0, lines.length - count) };
}

function storyOf(
  { events, lines }: Transcript,
  members: readonly string[],
  isRelevant: (event: TranscriptEvent) => boolean,
): StoryLine[] {
  const story: (StoryLine & { times: number; others: string[] })[] = [];
  lines.forEach((entry, line) => {
    if (entry.is !== 'happening') return;
    const event = events[entry.event]!;
    if (!isRelevant(event)) return;
    const { atMs, member, text } = event;
    const who = members[member] ?? '';
    const last = story.at(-1);
    if (last?.text !== text || (last.who === '') !== (who === ''))
      story.push({ atMs, who, text, times: 1, others: [], line });
    else if (last.who === who && last.others.length === 0) last.times += 1;
    else if (last.who !== who && !last.others.includes(who)) last.others.push(who);
  });
  return story;
}
