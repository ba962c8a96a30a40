/**
 * Turns broker messages into validated telemetry for the fold.
 *
 * The broker may let anyone publish, so a message's size, format and claimed sender are all
 * untrusted. Invalid messages are dropped and counted by reason. Nothing here throws.
 */

import { MAX_ROBOTS } from '../../src/protocol/index.ts';
import { rowOf, type WordTable } from '../../src/runtime/received.ts';
import { type EventRecord, isRecord } from '../../src/runtime/trace.ts';
import { DROP_REASONS, type DropReason } from '../view/drops.ts';
import type { MemberState, Telemetry } from '../view/telemetry.ts';
import * as read from './fields.ts';
import { time } from './fields.ts';
import { type JsonBounds, type JsonFields, readJson } from './json.ts';
import { readState } from './state.ts';
import { acknowledgedMember, isId, type MemberTopic, readTopic, topicsOf } from './topic.ts';

interface IngestOptions {
  readonly swarm: string;
  /** Ids from the swarm file. They are always accepted, however many ids an attacker invents. */
  readonly expected?: readonly string[];
}

const MAX_MEMBERS = 10_000;
const AVAILABILITY_BYTES = 16;
const LOOKED: JsonBounds = { bytes: 1024, depth: 1, values: 16 };
const STATE: JsonBounds = { bytes: 64 * 1024, depth: 6, values: 4096 };
const EVENT: JsonBounds = { bytes: 16 * 1024, depth: 4, values: 256 };

export class Ingest {
  /** What to subscribe to. */
  readonly topics: readonly string[];
  private readonly swarm: string;
  private readonly expected: ReadonlySet<string>;
  private readonly counts = new Map<DropReason, number>();
  /** Members that have sent a valid message, as `kind/id`. */
  private readonly known = new Set<string>();

  constructor({ swarm, expected = [] }: IngestOptions) {
    this.swarm = swarm;
    this.expected = new Set(expected);
    this.topics = topicsOf(swarm);
  }

  /** Counts of dropped messages, by reason. */
  get dropped(): Readonly<Record<string, number>> {
    return Object.fromEntries(
      DROP_REASONS.filter((reason) => this.counts.has(reason)).map((reason) => [
        reason,
        this.counts.get(reason)!,
      ]),
    );
  }

  /** Returns null if the message is dropped. */
  take(topic: string, payload: Uint8Array, retained: boolean): Telemetry | null {
    const telemetry = this.read(topic, payload, retained);
    if (typeof telemetry !== 'string') return telemetry;
    this.counts.set(telemetry, (this.counts.get(telemetry) ?? 0) + 1);
    return null;
  }

  private read(topic: string, payload: Uint8Array, retained: boolean): Telemetry | DropReason {
    const looked = acknowledgedMember(this.swarm, topic);
    if (looked !== null) return readAcknowledgement(looked, payload);
    const member = readTopic(this.swarm, topic);
    if (typeof member === 'string') return member;
    const { kind, id, leaf } = member;
    const key = `${kind}/${id}`;
    if (payload.length === 0 && leaf !== 'event') {
      this.known.delete(key);
      return { what: 'cleared', kind, id };
    }
    const telemetry = readPayload(member, payload, retained);
    if (typeof telemetry === 'string') return telemetry;
    // Only a valid message makes an id count towards the limit.
    if (!this.known.has(key)) {
      if (this.known.size >= MAX_MEMBERS && !this.expected.has(id)) return 'too-many-members';
      this.known.add(key);
    }
    return telemetry;
  }
}

function readPayload(member: MemberTopic, payload: Uint8Array, retained: boolean) {
  switch (member.leaf) {
    case 'availability':
      return readAvailability(member, payload, retained);
    case 'state':
      return readMemberState(member, payload, retained);
    case 'event':
      return readMemberEvent(member, payload);
  }
}

function readAvailability(
  { kind, id }: MemberTopic,
  payload: Uint8Array,
  retained: boolean,
): Telemetry | DropReason {
  if (payload.length > AVAILABILITY_BYTES) return 'oversized';
  const text = String.fromCharCode(...payload);
  if (text !== 'online' && text !== 'offline') return 'malformed';
  return { what: 'availability', kind, id, online: text === 'online', retained };
}

function readAcknowledgement(id: string, payload: Uint8Array): Telemetry | DropReason {
  const given = readJson(payload, LOOKED);
  if (typeof given === 'string') return given;
  const atMs = time(given.atMs);
  if (atMs === undefined) return 'malformed';
  const stateT = time(given.stateT);
  return { what: 'looked', id, atMs, ...(stateT !== undefined && { stateT }) };
}

function readMemberState(
  { kind, id }: MemberTopic,
  payload: Uint8Array,
  retained: boolean,
): Telemetry | DropReason {
  const given = readJson(payload, STATE);
  if (typeof given === 'string') return given;
  if (namesOtherMember(given, 'id', id)) return 'wrong-sender';
  const state: MemberState | undefined = readState(given);
  return state ? { what: 'state', kind, id, state, retained } : 'malformed';
}

function readMemberEvent({ kind, id }: MemberTopic, payload: Uint8Array): Telemetry | DropReason {
  const given = readJson(payload, EVENT);
  if (typeof given === 'string') return given;
  const event = readEvent(given);
  if (!event) return 'malformed';
  return event.from === id ? { what: 'event', kind, id, event } : 'wrong-sender';
}

/** Whether the field names a member other than the topic's. */
function namesOtherMember(given: JsonFields, field: string, id: string): boolean {
  return Object.hasOwn(given, field) && given[field] !== id;
}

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

/**
 * Validates messages on the event topic (docs/reference/mqtt.md). Known fields must have their
 * documented types. A newer member may send more: unknown scalar fields are kept for the history,
 * and other unknown fields are omitted.
 * Undefined if the event is invalid, or of a kind that belongs only in traces.
 */
function readEvent(given: JsonFields): EventRecord | undefined {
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
