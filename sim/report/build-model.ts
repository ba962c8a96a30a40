/** Converts the records of a run into the model that the viewer draws. */

import { isOfWorld, numberOf, textOf, WORLD } from '../../monitor/viewer/fields.ts';
import { groupOf } from '../../monitor/viewer/kinds.ts';
import { markerOf } from '../../monitor/viewer/markers.ts';
import type {
  ArrivalColumns,
  DeliveryOutcome,
  FrameColumns,
  Model,
} from '../../monitor/viewer/model.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import { StringTable } from '../../monitor/viewer/string-table.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { withNamedFields } from '../replay/older-messages.ts';
import { describeMessage } from './describe-message.ts';
import { type Arrival, type FrameTable, framesOf } from './frames.ts';
import type { DiagramInput } from './input.ts';
import { type RunSpans, spansOf } from './lanes.ts';
import { type Participants, participantsOf } from './participants.ts';
import { type Clash, timesOf } from './spans.ts';
import { type Line, type Transcript, transcriptOf } from './transcript.ts';

/** The model, and the data for the text around the diagram. */
export interface BuiltReport {
  readonly model: Model;
  readonly participants: Participants;
  readonly spans: RunSpans;
  readonly transcript: Transcript;
}

export function buildModel(input: DiagramInput): BuiltReport {
  const { robots, pads, records, failure, offsetMs = null, opensAtMs } = input;
  const participants = participantsOf(robots, pads, records, input.ids);
  const whole = wholeOf(records, input);
  const table = framesOf(records);
  const isVirtualTime = offsetMs === null;
  const transcript = transcriptOf(records, participants, table.refs, isVirtualTime);
  const lineOf = (record: number) => transcript.lineOf[record] ?? -1;
  const spans = spansOf(records, participants, whole, lineOf, isVirtualTime);
  const strings = new StringTable();
  const columns = {
    ...frameColumns(table, participants, strings),
    ...eventColumns(transcript, strings),
  };
  const lineAt = (atMs: number): number =>
    lineOf(records.findLastIndex(({ mono }, record) => mono <= atMs && lineOf(record) >= 0));
  const focus = focusOf({
    whole,
    failure,
    framesMs: table.frames.map(({ sentMs }) => sentMs),
    clashes: spans.clashes,
    healsMs: timesOf(records, 'heal').map(({ mono }) => mono),
  });
  const model: Model = {
    fromMs: whole.fromMs,
    toMs: whole.toMs,
    offsetMs,
    ...(opensAtMs !== undefined && { opensAtMs }),
    known: 'heard',
    wrongs: failure
      ? [
          {
            name: failure.promise,
            atMs: exact(failure.atMs),
            line: lineAt(failure.atMs),
            focus,
          },
        ]
      : [],
    members: participants.members.map((id) => ({ id, robot: robots.includes(id) })),
    lanes: spans.lanes.map((lane) => ({ ...lane, bars: lane.bars.map(roundedBar) })),
    memberBars: spans.memberBars.map(roundedBar),
    batteries: batteriesOf(records, participants),
    ...columns,
    words: strings.list,
    lines: transcript.lines.map(lineNumber),
  };
  return { model, participants, spans, transcript };
}

/** From the first kept record of the run to the last record or the failure. */
function wholeOf(records: readonly TraceRecord[], { failure, kept, offsetMs }: DiagramInput): Span {
  const toMs = Math.max(records.at(-1)?.mono ?? 0, failure?.atMs ?? 0);
  const fromMs = kept.events === null && offsetMs === undefined ? 0 : (records[0]?.mono ?? 0);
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
      return 3 * line.event + 2;
  }
}

function frameColumns(
  { frames, arrivals }: FrameTable,
  participants: Participants,
  strings: StringTable,
): Pick<Model, 'frames' | 'arrivals' | 'kinds' | 'fates'> {
  const kinds = new StringTable();
  const outcomeNames = new StringTable();
  outcomeNames.indexOf(HEARD.name);
  const outcomes: DeliveryOutcome[] = [HEARD];
  const frameLists: FrameColumns = {
    name: frames.map(({ name }) => name),
    sender: frames.map(({ sender }) => participants.indexOf(sender)),
    kind: frames.map(({ kind }) => kinds.indexOf(kind)),
    bytes: frames.map(({ bytes }) => bytes),
    words: frames.map(({ message }) =>
      strings.indexOf(
        message
          ? describeMessage(withNamedFields(message, participants.pads.length), participants)
          : '',
      ),
    ),
    sentMs: frames.map(({ sentMs }) => exact(sentMs)),
    seenSent: frames.map(({ seenSent }) => (seenSent ? 1 : 0)),
  };
  const arrivalLists: ArrivalColumns = {
    frame: arrivals.map(({ frame }) => frame),
    to: arrivals.map(({ to }) => participants.indexOf(to)),
    atMs: arrivals.map(({ atMs }) => exact(atMs)),
    fate: arrivals.map((arrival) => {
      const outcome = deliveryOutcomeOf(arrival);
      const index = outcomeNames.indexOf(outcome.name);
      outcomes[index] ??= outcome;
      return index;
    }),
  };
  return {
    frames: frameLists,
    arrivals: arrivalLists,
    kinds: kinds.list.map((name) => ({ name, group: groupOf(name) })),
    fates: outcomes,
  };
}

function eventColumns(
  { events }: Transcript,
  strings: StringTable,
): Pick<Model, 'happenings' | 'sorts'> {
  const sorts = new StringTable();
  return {
    happenings: {
      atMs: events.map(({ atMs }) => exact(atMs)),
      member: events.map(({ member }) => member),
      sort: events.map(({ sort }) => sorts.indexOf(sort)),
      words: events.map((event) => strings.indexOf(event.text)),
    },
    sorts: sorts.list.map((name) => ({ name, sign: markerOf(name) })),
  };
}

/** Battery levels by robot, in order of time, from the simulator's samples and robots' reports. */
function batteriesOf(
  records: readonly TraceRecord[],
  { indexOf }: Participants,
): Model['batteries'] {
  const lines = new Map<string, { atMs: number[]; percent: number[] }>();
  const add = (robot: string | null, atMs: number, percent: number | null): void => {
    if (robot === null || percent === null) return;
    const line = lines.getOrInsert(robot, { atMs: [], percent: [] });
    line.atMs.push(exact(atMs));
    line.percent.push(exact(percent));
  };
  for (const record of records) {
    const { mono: atMs, from, event } = record;
    if (isOfWorld(record, 'battery'))
      add(textOf(record, 'robot'), atMs, numberOf(record, 'percent'));
    else if (from !== WORLD && event === 'body') add(from, atMs, numberOf(record, 'battery'));
  }
  return [...lines].map(([robot, line]) => ({ member: indexOf(robot), ...line }));
}

interface Evidence {
  readonly whole: Span;
  readonly failure: DiagramInput['failure'];
  /** When frames were sent, in order of time, milliseconds. */
  readonly framesMs: readonly number[];
  readonly clashes: readonly Clash[];
  /** When faults ended, milliseconds. */
  readonly healsMs: readonly number[];
}

/** The most arrows that are still distinguishable on a screen. */
const MAX_FRAMES = 120;
/** The fewest frames that still explain a failure. */
const MIN_FRAMES = 25;
/** Room after the failure and before the beginning, as a share of the time in between. */
const MARGIN = 0.12;
/** The default span if there are no frames to give a time scale. */
const BLIND_MS = 30_000;

/**
 * Chooses the initial view of a report: the time leading up to the failure, with neither too many
 * frames to read nor too few to explain it.
 */
export function focusOf({ whole, failure, framesMs, clashes, healsMs }: Evidence): Span {
  if (!failure) return whole;
  const { atMs } = failure;
  const before = framesMs.filter((sentMs) => sentMs <= atMs);
  const back = (count: number): number =>
    before.length === 0 ? atMs - BLIND_MS : before[Math.max(0, before.length - count)]!;
  const begunMs = beginningOf(failure, clashes, healsMs) ?? back(MIN_FRAMES);
  const fromMs = Math.min(Math.max(begunMs, back(MAX_FRAMES)), back(MIN_FRAMES));
  const marginMs = Math.max(1, atMs - fromMs) * MARGIN;
  return { fromMs: Math.max(whole.fromMs, fromMs - marginMs), toMs: atMs + marginMs };
}

/** When the violated condition began, if the guarantee implies that. */
function beginningOf(
  { promise, atMs }: NonNullable<DiagramInput['failure']>,
  clashes: readonly Clash[],
  healsMs: readonly number[],
): number | null {
  if (promise === 'S1') return clashes.find(({ toMs }) => toMs >= atMs)?.fromMs ?? null;
  if (promise.startsWith('L')) return healsMs.findLast((healMs) => healMs <= atMs) ?? null;
  return null;
}

interface Reason {
  readonly help: string;
  /** From 0 at the sender to 1 at the receiver. */
  readonly reach: number;
}

const AT_RECEIVER = 0.84;
const ON_THE_WAY = 0.5;
const AT_SENDER = 0.12;

const LOST: Readonly<Record<string, Reason>> = {
  cut: { help: 'the link between sender and receiver was down', reach: ON_THE_WAY },
  faded: { help: 'the signal was too weak at the receiver', reach: 0.68 },
  deaf: { help: 'the receiver was transmitting or switched off', reach: AT_RECEIVER },
  collision: { help: 'the frame collided with another frame', reach: AT_RECEIVER },
  broken: { help: 'the sender lost power during the transmission', reach: AT_SENDER },
  overrun: { help: "the buffer of the receiver's modem was full", reach: AT_RECEIVER },
  struck: { help: 'the frame was hit by simulated random loss', reach: ON_THE_WAY },
  merged: { help: 'the frame merged with the next frame', reach: AT_RECEIVER },
  down: { help: 'the receiver was not running', reach: AT_RECEIVER },
  'too-long': { help: 'the frame was too long for the radio', reach: AT_SENDER },
  'queue-full': { help: "the queue of the sender's modem was full", reach: AT_SENDER },
  'duty-cycle': { help: 'the sender had reached its duty-cycle limit', reach: AT_SENDER },
  'over-budget': { help: 'the sender had no air time left', reach: AT_SENDER },
  'channel-busy': { help: 'the channel never became free', reach: AT_SENDER },
  'power-off': { help: 'the sender was switched off before it could send', reach: AT_SENDER },
};

const REFUSED: Readonly<Record<string, string>> = {
  replayed: 'the frame was a duplicate or a replay',
  'old-boot': 'the frame came from an earlier boot of its sender',
  unproven: 'the sender had not been verified since it last started',
  echo: 'the member received its own frame',
};

/** Delivery outcome 0 of every report. */
const HEARD = {
  name: 'received',
  group: 'heard',
  help: 'the frame was received',
  reach: 1,
} as const;

function deliveryOutcomeOf({ group, reason, to }: Pick<Arrival, 'group' | 'reason' | 'to'>) {
  switch (group) {
    case 'heard':
      return HEARD;
    case 'refused':
      return { name: `rejected: ${reason}`, group, help: REFUSED[reason] ?? reason, reach: 1 };
    case 'lost': {
      const known = LOST[reason];
      const reach = to === null ? AT_SENDER : (known?.reach ?? AT_RECEIVER);
      return { name: `lost: ${reason}`, group, help: known?.help ?? reason, reach };
    }
  }
}
