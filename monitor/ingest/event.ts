/**
 * Validates messages on the event topic (docs/reference/mqtt.md). Known fields must have their
 * documented types. A newer member may send more: unknown scalar fields are kept for the history,
 * and other unknown fields are omitted.
 */
import { MAX_ROBOTS } from '../../src/protocol/index.ts';
import { rowOf, type WordTable } from '../../src/runtime/received.ts';
import { type EventRecord, isRecord } from '../../src/runtime/trace.ts';
import * as read from './fields.ts';
import type { JsonFields } from './json.ts';
import { isId } from './topic.ts';

const MAX_FIELDS = 40;
const FIELD_NAME = /^[A-Za-z][A-Za-z0-9]{0,31}$/;

/** A member that is not in the sender's roster appears as its number. */
const NUMBERED = /^#\d{1,3}$/;
const member: read.Reader<string> = (value) =>
  isId(value) || (typeof value === 'string' && NUMBERED.test(value)) ? value : undefined;

/** Any other field may hold any scalar, whatever its declared type. */
const KNOWN: WordTable<keyof EventRecord, read.Reader<unknown>> = {
  pad: read.id,
  epoch: read.count,
  fence: read.fence,
  number: read.list(read.count, 2),
  urgency: read.count,
  to: read.orNull(member),
  robot: member,
  member,
  leader: read.orNull(member),
  queue: read.list(member, MAX_ROBOTS),
  until: read.time,
  reason: read.text,
  code: read.word,
  phase: read.word,
  battery: read.orNull(read.percent),
  via: read.id,
};

const STAMP: ReadonlySet<string> = new Set(['v', 't', 'mono', 'from', 'boot', 'seq', 'event']);

/** Undefined if the event is invalid, or of a kind that belongs only in traces. */
export function readEvent(given: JsonFields): EventRecord | undefined {
  const { event } = given;
  const name = read.word(event);
  const t = read.time(given.t);
  const mono = read.time(given.mono);
  const from = read.id(given.from);
  const boot = read.count(given.boot);
  const seq = read.count(given.seq);
  if (name === undefined || isRecord(name) || given.v !== 1) return undefined;
  if (t === undefined || mono === undefined || from === undefined) return undefined;
  if (boot === undefined || seq === undefined) return undefined;
  const fields = Object.keys(given);
  if (fields.length > STAMP.size + MAX_FIELDS) return undefined;
  const record: Record<string, unknown> = { v: 1, t, mono, from, boot, seq, event: name };
  for (const field of fields) {
    if (STAMP.has(field)) continue;
    const known = rowOf(KNOWN, field);
    const result = known ? known(given[field]) : simple(field, given[field]);
    if (result !== undefined) record[field] = result;
    else if (known) return undefined;
  }
  return record as EventRecord;
}

function simple(field: string, value: unknown): unknown {
  if (!FIELD_NAME.test(field) || field in Object.prototype) return undefined;
  if (value === null || typeof value === 'boolean') return value;
  return typeof value === 'string' ? read.text(value) : read.number(value);
}
