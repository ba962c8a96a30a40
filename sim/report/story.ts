/** Summarizes the events before a failure, or the main events of a run, in a few lines. */

import type { RecordName } from '../../src/runtime/trace.ts';
import type { Transcript, TranscriptEvent } from './transcript.ts';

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
  const lines = storyOf(
    transcript,
    members,
    (event) => event.atMs <= atMs && (event.main || CLOSE_UP.has(event.sort)),
  );
  return lines.slice(-count);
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
