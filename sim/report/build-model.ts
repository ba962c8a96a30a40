/** Converts the records of a run into the model that the viewer draws. */
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { isOfWorld, numberOf, textOf, WORLD } from '../../viewer/fields.ts';
import { groupOf } from '../../viewer/kinds.ts';
import type {
  ArrivalColumns,
  Fate,
  FrameColumns,
  HappeningColumns,
  Model,
  Wrong,
} from '../../viewer/model.ts';
import { signOf } from '../../viewer/signs.ts';
import type { Span } from '../../viewer/span.ts';
import { WordTable } from '../../viewer/word-table.ts';
import { type Cast, castOf } from './cast.ts';
import { fateOf, HEARD } from './fates.ts';
import { timesOf } from './faults.ts';
import { focusOf } from './focus.ts';
import { type FrameTable, framesOf } from './frames.ts';
import type { ReportInput } from './input.ts';
import { type Stretches, stretchesOf } from './lanes.ts';
import { messageWords } from './message-words.ts';
import { type Line, type Transcript, transcriptOf } from './transcript.ts';

/** The model, and the data for the text around the diagram. */
export interface Built {
  readonly model: Model;
  readonly cast: Cast;
  readonly stretches: Stretches;
  readonly transcript: Transcript;
}

export function buildModel(input: ReportInput): Built {
  const { robots, pads, records, failure } = input;
  const cast = castOf(robots, pads, records);
  const whole = wholeOf(records, input);
  const table = framesOf(records);
  const transcript = transcriptOf(records, cast, table.refs);
  const stretches = stretchesOf(records, cast, whole, (record) => transcript.lineOf[record] ?? -1);
  const words = new WordTable();
  const columns = {
    ...frameColumns(table, cast, words),
    ...happeningColumns(transcript, words),
  };
  const wrongAt = (atMs: number): Wrong['line'] => {
    const last = records.findLastIndex(
      ({ mono }, record) => mono <= atMs && transcript.lineOf[record]! >= 0,
    );
    return transcript.lineOf[last] ?? -1;
  };
  const focus = focusOf({
    whole,
    failure,
    framesMs: table.frames.map(({ sentMs }) => sentMs),
    clashes: stretches.clashes,
    healsMs: timesOf(records, 'heal').map(({ mono }) => mono),
  });
  const model: Model = {
    fromMs: whole.fromMs,
    toMs: whole.toMs,
    offsetMs: null,
    known: 'heard',
    wrongs: failure
      ? [{ name: failure.promise, atMs: exact(failure.atMs), line: wrongAt(failure.atMs), focus }]
      : [],
    members: cast.members.map((id) => ({ id, robot: robots.includes(id) })),
    lanes: stretches.lanes.map((lane) => ({ ...lane, bars: lane.bars.map(roundedBar) })),
    memberBars: stretches.memberBars.map(roundedBar),
    batteries: [...batteriesOf(records)].map(([robot, points]) => ({
      member: cast.placeOf(robot),
      atMs: points.map(({ atMs }) => exact(atMs)),
      percent: points.map(({ percent }) => exact(percent)),
    })),
    ...columns,
    words: words.list,
    lines: transcript.lines.map(lineNumber),
  };
  return { model, cast, stretches, transcript };
}

/** From the first kept record of the run to the last record or the failure. */
function wholeOf(records: readonly TraceRecord[], { failure, left }: ReportInput): Span {
  const toMs = Math.max(records.at(-1)?.mono ?? 0, failure?.atMs ?? 0);
  const fromMs = left.allBeforeMs;
  return { fromMs, toMs: Math.max(toMs, fromMs + 1) };
}

/** Rounds to a microsecond, which is finer than any radio timing. */
function exact(value: number): number {
  return Math.round(value * 1000) / 1000;
}

function roundedBar<T extends Span>(bar: T): T {
  return { ...bar, fromMs: exact(bar.fromMs), toMs: exact(bar.toMs) };
}

function lineNumber(line: Line): number {
  switch (line.is) {
    case 'frame':
      return 3 * line.frame;
    case 'arrival':
      return 3 * line.arrival + 1;
    case 'happening':
      return 3 * line.happening + 2;
  }
}

function frameColumns(
  { frames, arrivals }: FrameTable,
  cast: Cast,
  words: WordTable,
): Pick<Model, 'frames' | 'arrivals' | 'kinds' | 'fates'> {
  const kinds = new WordTable();
  const fateNames = new WordTable();
  fateNames.placeOf(HEARD.name);
  const fates: Fate[] = [HEARD];
  const frameLists: FrameColumns = {
    name: frames.map(({ name }) => name),
    sender: frames.map(({ sender }) => cast.placeOf(sender)),
    kind: frames.map(({ kind }) => kinds.placeOf(kind)),
    bytes: frames.map(({ bytes }) => bytes),
    words: frames.map(({ message }) => words.placeOf(message ? messageWords(message, cast) : '')),
    sentMs: frames.map(({ sentMs }) => exact(sentMs)),
    seenSent: frames.map(({ seenSent }) => (seenSent ? 1 : 0)),
  };
  const arrivalLists: ArrivalColumns = {
    frame: arrivals.map(({ frame }) => frame),
    to: arrivals.map(({ to }) => cast.placeOf(to)),
    atMs: arrivals.map(({ atMs }) => exact(atMs)),
    fate: arrivals.map((arrival) => {
      const fate = fateOf(arrival);
      const place = fateNames.placeOf(fate.name);
      fates[place] ??= fate;
      return place;
    }),
  };
  return {
    frames: frameLists,
    arrivals: arrivalLists,
    kinds: kinds.list.map((name) => ({ name, group: groupOf(name) })),
    fates,
  };
}

function happeningColumns(
  { happenings }: Transcript,
  words: WordTable,
): Pick<Model, 'happenings' | 'sorts'> {
  const sorts = new WordTable();
  const lists: HappeningColumns = {
    atMs: happenings.map(({ atMs }) => exact(atMs)),
    member: happenings.map(({ member }) => member),
    sort: happenings.map(({ sort }) => sorts.placeOf(sort)),
    words: happenings.map((happening) => words.placeOf(happening.words)),
  };
  return {
    happenings: lists,
    sorts: sorts.list.map((name) => ({ name, sign: signOf(name) })),
  };
}

interface BatteryPoint {
  readonly atMs: number;
  /** 0..100. */
  readonly percent: number;
}

/** Battery levels by robot, in order of time, from the simulator's samples and robots' reports. */
function batteriesOf(
  records: readonly TraceRecord[],
): ReadonlyMap<string, readonly BatteryPoint[]> {
  const lines = new Map<string, BatteryPoint[]>();
  const add = (robot: string | null, atMs: number, percent: number | null): void => {
    if (robot === null || percent === null) return;
    const line = lines.get(robot) ?? [];
    lines.set(robot, line);
    line.push({ atMs, percent });
  };
  for (const record of records) {
    const { mono: atMs, from, event } = record;
    if (isOfWorld(record, 'battery'))
      add(textOf(record, 'robot'), atMs, numberOf(record, 'percent'));
    else if (from !== WORLD && event === 'body') add(from, atMs, numberOf(record, 'battery'));
  }
  return lines;
}
