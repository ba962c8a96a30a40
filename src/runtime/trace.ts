/** Events in the form that traces and the event topics carry. */
import { type MemberEvent, type MemberIndex, memberId, type Roster } from '../protocol/index.ts';
import type { RoleEvent } from '../roles/index.ts';
import type { Word } from './received.ts';
import type { RecordEvent } from './recorder.ts';

/**
 * A frame with another wire version was heard. The driver never sees such frames, so its owner
 * emits this event and a replay omits it.
 */
interface WireAlarm {
  readonly event: 'alarm';
  readonly code: 'wire-version-mismatch';
  readonly reason: string;
  /** The version that was heard. */
  readonly wire: number;
}

type PublishedEvent = MemberEvent | RoleEvent | WireAlarm;
export type TraceEvent = PublishedEvent | RecordEvent;

/** What the simulator adds to a trace about the world around the members. */
export type WorldEvent =
  | { readonly event: 'start' | 'freeze' | 'thaw'; readonly member: string }
  | { readonly event: 'down'; readonly member: string; readonly reason: string }
  | { readonly event: 'lost'; readonly frame: string; readonly to: string; readonly reason: string }
  | {
      readonly event: 'fault';
      readonly fault: string;
      readonly members: readonly string[];
      readonly what: string;
      readonly forMs?: number;
    }
  | { readonly event: 'heal'; readonly what: string }
  | { readonly event: 'broken'; readonly promise: string; readonly what: string }
  | { readonly event: 'battery'; readonly robot: string; readonly percent: number | null };

const RECORDS: Readonly<Record<RecordEvent['event'], true>> = {
  tx: true,
  rx: true,
  drop: true,
  life: true,
  timer: true,
  input: true,
  own: true,
  aside: true,
  saved: true,
  closed: true,
  persist: true,
  prove: true,
  reboot: true,
  command: true,
  lease: true,
  reply: true,
  finished: true,
  twin: true,
};

/** Whether an event belongs only in frame traces. Such events are too frequent to publish. */
export function isRecord(event: string): boolean {
  return Object.hasOwn(RECORDS, event);
}

/** When an event happened, and its position among the member's events. */
interface Stamp {
  /** Wall clock, milliseconds since 1970. */
  readonly t: number;
  /** The host's monotonic clock, milliseconds. */
  readonly mono: number;
  readonly boot: number;
  readonly seq: number;
}

/** The fields that every record has, besides `event`. */
export type RecordHeader = Readonly<Stamp> & { readonly v: 1; readonly from: string };

/** The fields that `traceRecord` converts: to ids, and to the host's monotonic clock. */
type ConvertedFields = {
  readonly pad?: string;
  readonly to?: string | null;
  readonly robot?: string;
  readonly member?: string;
  readonly leader?: string | null;
  readonly queue?: readonly string[];
  readonly fence?: readonly [epoch: number, counter: number];
  readonly until?: number;
};

type KeyOfAny<Event> = Event extends unknown ? keyof Event : never;
type ValueInAny<Event, Key> = Event extends unknown ? Event[Key & keyof Event] : never;
type CopiedKey<Event> = Exclude<
  KeyOfAny<Event>,
  keyof ConvertedFields | keyof RecordHeader | 'event' | 'untilMs'
>;

/** A record may come from another release, so its name does not guarantee any of its fields. */
type RecordOf<Event extends { readonly event: string }> = RecordHeader &
  ConvertedFields & { readonly [Key in CopiedKey<Event>]?: ValueInAny<Event, Key> } & {
    readonly event: Word<Event['event']>;
  };

/** A message on the event topic. `via` is the gateway that relays it. */
export type EventRecord = RecordOf<PublishedEvent> & { readonly via?: string };

/** One line of a trace. `sender` is that of a frame, and `lamport` the simulator's logical time. */
export type TraceRecord = RecordOf<TraceEvent | WorldEvent> & {
  readonly sender?: string;
  readonly lamport?: number;
};

export type EventName = EventRecord['event'];
export type RecordName = TraceRecord['event'];

/** Fields that hold one roster index or a list of them. */
export const INDEX_FIELDS: ReadonlySet<string> = new Set([
  'to',
  'robot',
  'member',
  'leader',
  'queue',
]);

/**
 * Converts an event to a record. `monoOfMs` maps the member's clock to the host's monotonic clock.
 */
export function traceRecord(
  roster: Roster,
  self: MemberIndex,
  event: TraceEvent,
  stamp: Stamp,
  monoOfMs: (atMs: number) => number,
): TraceRecord {
  const name = (index: unknown) => memberId(roster, index as MemberIndex);
  const { t, mono, boot, seq } = stamp;
  const record: Record<string, unknown> = {
    v: 1,
    t,
    mono,
    from: memberId(roster, self),
    boot,
    seq,
    event: event.event,
  };
  for (const [field, value] of Object.entries(event)) {
    if (field === 'event') continue;
    if (field === 'pad') record.pad = roster.pads[value as number]?.id;
    else if (field === 'fence') {
      record.epoch = value.epoch;
      record.fence = [value.epoch, value.counter];
    } else if (field === 'untilMs') record.until = monoOfMs(value as number);
    else if (field === 'from') record.sender = name(value);
    else if (INDEX_FIELDS.has(field))
      record[field] = Array.isArray(value) ? value.map(name) : name(value);
    else record[field] = value;
  }
  return record as TraceRecord;
}
