/** Events in the form that traces and the event topics carry. */
import { type MemberEvent, type MemberIndex, memberId, type Roster } from '../protocol/index.ts';
import type { RoleEvent } from '../roles/index.ts';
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

export type TraceEvent = MemberEvent | RoleEvent | RecordEvent | WireAlarm;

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

/** One line of a trace, with ids instead of indices and times on the host's monotonic clock. */
export interface TraceRecord {
  readonly v: 1;
  readonly t: number;
  readonly mono: number;
  readonly from: string;
  readonly boot: number;
  readonly seq: number;
  readonly event: string;
  readonly [field: string]: unknown;
}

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
