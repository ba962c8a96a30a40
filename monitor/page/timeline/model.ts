/**
 * Builds the viewer's model from the monitor's history and live data: lanes for alarms, leaders and
 * pads, and for short ranges a line per member with frames and events.
 *
 * The monitor knows only when it received each frame itself, not which members received it.
 */

import { chargeText, compareIds, durationText, gapText, isPartial } from '../../view/format.ts';
import { type NameOf, namesOf, withNames } from '../../view/members.ts';
import type { SwarmView } from '../../view/view.ts';
import type {
  AroundAnswer,
  HistoryAlarm,
  HistoryEvent,
  HistoryFrame,
  HistoryGap,
  HistoryMark,
  HistoryStay,
  TimelineAnswer,
} from '../../view/wire.ts';
import { describeEvent } from '../../viewer/describe-event.ts';
import { numberIn } from '../../viewer/hues.ts';
import { groupOf } from '../../viewer/kinds.ts';
import { markerOf } from '../../viewer/markers.ts';
import { type Bar, type Lane, laneOf, type Model } from '../../viewer/model.ts';
import { rowsOf, type Span, spanAround } from '../../viewer/span.ts';
import { StringTable } from '../../viewer/string-table.ts';
import { duration } from '../../viewer/times.ts';
import { epochsOf } from './epochs.ts';
import type { LaneSelection } from './lane-selection.ts';

interface TimelineInput {
  /** With live events merged in. */
  readonly answer: TimelineAnswer;
  /** Null if the range is too long to show frames. */
  readonly close: AroundAnswer | null;
  readonly view: SwarmView | null;
  readonly selection: LaneSelection;
  readonly span: Span;
  readonly nowMs: number;
  readonly offsetMs: number;
}

/** A line of the transcript. */
interface Item {
  /** The source record, by which a bar finds its line. */
  readonly of: object;
  readonly atMs: number;
  readonly who: string | null;
  readonly sort: string;
  readonly text: string;
  readonly frame: HistoryFrame | null;
}

/** Further concurrent alarms share the last row. */
const ALARM_ROWS = 4;
/** The range shown when jumping to an alarm, which is short enough to include frames. */
const FOCUS_MS = 60_000;

export function modelOf(input: TimelineInput): Model {
  const { answer, close, selection, span, offsetMs } = input;
  const nameOf = namesOf(input.view);
  const items: Item[] = [
    // At equal times the frame comes first, since it may have caused the event.
    ...(close === null
      ? [...answer.stays.map(stayItem), ...answer.marks.map(markItem)]
      : [...close.frames.map(frameItem), ...close.events.map(eventItem)]
    ).map((item) => ({ ...item, text: withNames(item.text, nameOf) })),
    ...answer.alarms.map(alarmItem),
    ...(answer.gaps ?? []).map(gapItem),
  ].sort((a, b) => a.atMs - b.atMs);
  const lines = new Map(items.map(({ of }, line) => [of, line]));
  const lineOf = (of: object) => lines.get(of) ?? -1;

  const names = new Set(items.flatMap(({ who, frame }) => [who, frame?.to ?? null]));
  const members = [...names]
    .filter((id) => id !== null)
    .map((id) => ({ id, robot: !selection.isPad(id) }))
    .sort((a, b) => Number(b.robot) - Number(a.robot) || compareIds(a.id, b.id));
  const indices = new Map(members.map(({ id }, index) => [id, index]));
  const indexOf = (id: string | null) => (id === null ? -1 : (indices.get(id) ?? -1));

  const stays = Map.groupBy(answer.stays, ({ pad }) => pad);
  const barOf = (stay: HistoryStay): Bar => stayBar(stay, input.nowMs, lineOf(stay), nameOf);
  const inside = answer.stays.filter(({ robot }) => indices.has(robot));
  return {
    ...(close ?? span),
    offsetMs,
    known: close === null ? 'lanes' : 'sent',
    wrongs: gravest(answer.alarms).map((alarm) => ({
      name: 'alarm',
      atMs: alarm.sinceMs,
      line: lineOf(alarm),
      focus: spanAround(alarm.sinceMs, FOCUS_MS),
    })),
    members: members.map((member) => ({ ...member, id: nameOf(member.id) })),
    lanes: [
      ...(answer.gaps ? [gapLane(answer.gaps, input.nowMs, lineOf)] : []),
      alarmLane(input, lineOf),
      ...leaderLanes(input),
      ...selection.pads.map((pad) =>
        laneOf({
          id: `pad ${pad}`,
          title: `On ${nameOf(pad)}`,
          help: `The robot admitted to ${nameOf(pad)}.`,
          bars: (stays.get(pad) ?? []).map(barOf),
        }),
      ),
    ],
    memberBars: inside.map((stay) => ({
      ...barOf(stay),
      row: indexOf(stay.robot),
      paint: 'inside',
    })),
    batteries: [],
    ...columnsOf(items, indexOf),
  };
}

/** The critical alarms, or all alarms if none is critical. */
function gravest(alarms: readonly HistoryAlarm[]): HistoryAlarm[] {
  const critical = alarms.filter(({ severity }) => severity === 'critical');
  return (critical.length > 0 ? critical : [...alarms]).sort((a, b) => a.sinceMs - b.sinceMs);
}

function columnsOf(items: readonly Item[], indexOf: (id: string | null) => number) {
  const [strings, kinds, sorts] = [new StringTable(), new StringTable(), new StringTable()];
  const sent = items.flatMap(({ frame }) => frame ?? []);
  const events = items.filter(({ frame }) => frame === null);
  const named = sent.flatMap(({ from, to, atMs }, frame) =>
    to === null || to === from ? [] : [{ frame, to: indexOf(to), atMs }],
  );
  const indices = [0, 0];
  const columns = {
    frames: {
      name: sent.map(() => ''),
      sender: sent.map(({ from }) => indexOf(from)),
      kind: sent.map(({ kind }) => kinds.indexOf(kind)),
      bytes: sent.map(({ bytes }) => bytes),
      words: sent.map((frame) => strings.indexOf(describeAddressee(frame))),
      sentMs: sent.map(({ atMs }) => atMs),
      seenSent: sent.map(() => 1 as const),
    },
    arrivals: {
      frame: named.map(({ frame }) => frame),
      to: named.map(({ to }) => to),
      atMs: named.map(({ atMs }) => atMs),
      fate: named.map(() => 0),
    },
    happenings: {
      atMs: events.map(({ atMs }) => atMs),
      member: events.map(({ who }) => indexOf(who)),
      sort: events.map(({ sort }) => sorts.indexOf(sort)),
      words: events.map((item) => strings.indexOf(item.text)),
    },
    lines: items.map(({ frame }) => {
      const what = frame === null ? 1 : 0;
      indices[what]! += 1;
      return 3 * (indices[what]! - 1) + 2 * what;
    }),
  };
  return {
    ...columns,
    words: strings.list,
    kinds: kinds.list.map((name) => ({ name, group: groupOf(name) })),
    fates: [{ name: 'sent', group: 'heard' as const, help: 'the receivers are unknown', reach: 1 }],
    sorts: sorts.list.map((name) => ({ name, sign: markerOf(name) })),
  };
}

function gapLane(gaps: readonly HistoryGap[], nowMs: number, lineOf: (of: object) => number): Lane {
  return laneOf({
    id: 'gaps',
    title: 'No data',
    help: 'The time that the monitor missed.',
    bars: gaps.map((gap) => ({
      ...lasting(gap.fromMs, gap.untilMs, nowMs),
      paint: 'down',
      label: 'no data',
      words: gapText(gap),
      line: lineOf(gap),
    })),
  });
}

function alarmLane(
  { answer: { alarms }, nowMs }: TimelineInput,
  lineOf: (of: object) => number,
): Lane {
  const spans = alarms.map(({ sinceMs, untilMs }) => lasting(sinceMs, untilMs, nowMs));
  const rows = rowsOf(spans, ALARM_ROWS);
  return laneOf({
    id: 'wrong',
    title: 'Alarms',
    help: 'Alarms and their durations. Critical alarms are red.',
    bars: alarms.map((alarm, index) => ({
      ...spans[index]!,
      row: rows[index]!,
      paint: alarm.severity === 'critical' ? 'wrong' : 'warning',
      label: alarm.text,
      words: `${alarm.text} (${alarmLength(alarm)})`,
      line: lineOf(alarm),
    })),
  });
}

function leaderLanes({ answer, view, selection, nowMs }: TimelineInput): Lane[] {
  const marks = Map.groupBy(answer.marks, ({ from }) => selection.zoneOf(from));
  const stays = Map.groupBy(answer.stays, ({ pad }) => selection.zoneOf(pad));
  return selection.zones.map((zone) => {
    const epochs = epochsOf({
      marks: marks.get(zone) ?? [],
      stays: stays.get(zone) ?? [],
      now: view?.zones[zone] ?? null,
      startedAtMs: view?.hub.startedAtMs ?? nowMs,
    });
    return laneOf({
      id: `leaders ${zone}`,
      title: selection.allZones.length > 1 ? `Leaders, ${zone}` : 'Leaders',
      help: 'The robot that leads the zone. The color changes with each election.',
      bars: epochs.map(({ epoch, leader, fromMs, untilMs }) => ({
        ...lasting(fromMs, untilMs, nowMs),
        paint: 'epoch',
        index: epoch,
        label: leader === null ? 'unknown' : namesOf(view)(leader),
        words: `${leader === null ? 'an unknown robot' : namesOf(view)(leader)} is the leader (${formatLength(fromMs, untilMs)})`,
        line: -1,
      })),
    });
  });
}

function stayBar(stay: HistoryStay, nowMs: number, line: number, nameOf: NameOf): Bar {
  const { robot, fromMs, untilMs } = stay;
  return {
    ...lasting(fromMs, untilMs, nowMs),
    paint: 'robot',
    index: numberIn(robot),
    label: nameOf(robot),
    words: `${nameOf(robot)} ${withNames(describeStay(stay), nameOf)}`,
    line,
  };
}

/** The span of a bar, with the defaults of its other numbers. */
function lasting(fromMs: number, untilMs: number | null, nowMs: number) {
  return { fromMs, toMs: untilMs ?? Math.max(nowMs, fromMs), row: 0, index: 0, strength: 1 };
}

function formatLength(fromMs: number, untilMs: number | null): string {
  return untilMs === null ? 'ongoing' : duration(untilMs - fromMs);
}

function alarmLength(alarm: HistoryAlarm): string {
  const { sinceMs, untilMs } = alarm;
  return untilMs !== null && isPartial(alarm)
    ? `duration ${durationText(untilMs - sinceMs, alarm)}`
    : formatLength(sinceMs, untilMs);
}

function describeStay(stay: HistoryStay): string {
  const { pad, battery, fromMs, untilMs } = stay;
  if (untilMs === null) return `still on ${pad}`;
  const [before = null, after = null] = battery ?? [];
  const length = { lengthMs: untilMs - fromMs, isPartial: isPartial(stay) };
  return chargeText({ pad, before, after, ...length, reason: null });
}

function stayItem(stay: HistoryStay): Item {
  const { fromMs: atMs, robot: who } = stay;
  return { of: stay, atMs, who, sort: 'enter', text: describeStay(stay), frame: null };
}

function markItem(mark: HistoryMark): Item {
  const { atMs, from: who, what, text } = mark;
  const label = text.startsWith(`${who} `) ? text.slice(who.length + 1) : text;
  return { of: mark, atMs, who, sort: what === 'fault' ? 'alarm' : what, text: label, frame: null };
}

function alarmItem(alarm: HistoryAlarm): Item {
  const { sinceMs: atMs, text } = alarm;
  const label = `alarm: ${text} (${alarmLength(alarm)})`;
  return { of: alarm, atMs, who: null, sort: 'alarm', text: label, frame: null };
}

function gapItem(gap: HistoryGap): Item {
  return { of: gap, atMs: gap.fromMs, who: null, sort: 'gap', text: gapText(gap), frame: null };
}

function frameItem(frame: HistoryFrame): Item {
  return { of: frame, atMs: frame.atMs, who: frame.from, sort: '', text: '', frame };
}

function describeAddressee({ to, pad }: HistoryFrame): string {
  const about = pad === null || pad === to ? '' : `about ${pad}`;
  return [to === null ? '' : `to ${to}`, about].filter(Boolean).join(' ');
}

function eventItem(historyEvent: HistoryEvent): Item {
  const { atMs, from: who, event, pad, what } = historyEvent;
  // `until` is on the member's own clock.
  const record = { v: 1, t: atMs, mono: atMs, boot: 0, seq: 0, pad, ...what, from: who, event };
  const text =
    describeEvent({ ...record, until: null } as never, false) ?? describeFields(event, what);
  const sort = event === 'body' && what.phase === 'fault' && !what.isStarting ? 'alarm' : event;
  return { of: historyEvent, atMs, who, sort, text, frame: null };
}

/** Fields that are shown elsewhere in the line, or are of no interest. */
const OMITTED_FIELDS: ReadonlySet<string> = new Set(
  'v t mono from event seq boot lamport'.split(' '),
);

/** The fallback for an event without a formatter: lists its fields. */
function describeFields(event: string, what: HistoryEvent['what']): string {
  const details = Object.entries(what)
    .filter(([name, value]) => !OMITTED_FIELDS.has(name) && value !== null)
    .map(([name, value]) => `${name} ${typeof value === 'string' ? value : JSON.stringify(value)}`);
  return [event, ...details].join(', ').slice(0, 200);
}
