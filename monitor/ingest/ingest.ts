/**
 * Turns broker messages into validated telemetry for the fold.
 *
 * The broker may let anyone publish, so a message's size, format and claimed sender are all
 * untrusted. Invalid messages are dropped and counted by reason. Nothing here throws.
 */

import type { JsonObject } from '../../src/common/json.ts';
import {
  either,
  fields,
  list,
  matching,
  oneOf,
  orNull,
  type Shape,
  WHOLE,
} from '../../src/common/shape.ts';
import { MAX_ROBOTS } from '../../src/protocol/index.ts';
import { rowOf, type WordTable } from '../../src/runtime/received.ts';
import { type EventRecord, isRecord } from '../../src/runtime/trace.ts';
import { DROP_REASONS, type DropReason, type Telemetry } from '../view/telemetry.ts';
import { FENCE, ID, LINE, NUMBER, PERCENT, TIME, WORD } from './fields.ts';
import { type JsonBounds, readJson } from './json.ts';
import { MEMBER_STATE } from './state.ts';
import { acknowledgedMember, type MemberTopic, readTopic, topicsOf } from './topic.ts';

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
    const reasons = DROP_REASONS.filter((reason) => this.counts.has(reason));
    return Object.fromEntries(reasons.map((reason) => [reason, this.counts.get(reason)!]));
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

function readPayload(
  { kind, id, leaf }: MemberTopic,
  payload: Uint8Array,
  retained: boolean,
): Telemetry | DropReason {
  if (leaf === 'availability') {
    if (payload.length > AVAILABILITY_BYTES) return 'oversized';
    const text = String.fromCharCode(...payload);
    if (text !== 'online' && text !== 'offline') return 'malformed';
    return { what: 'availability', kind, id, online: text === 'online', retained };
  }
  const given = readJson(payload, leaf === 'state' ? STATE : EVENT);
  if (typeof given === 'string') return given;
  if (leaf === 'state') {
    if (Object.hasOwn(given, 'id') && given.id !== id) return 'wrong-sender';
    const state = MEMBER_STATE.read(given);
    return state ? { what: 'state', kind, id, state, retained } : 'malformed';
  }
  const event = readEvent(given);
  if (!event) return 'malformed';
  return event.from === id ? { what: 'event', kind, id, event } : 'wrong-sender';
}

function readAcknowledgement(id: string, payload: Uint8Array): Telemetry | DropReason {
  const given = readJson(payload, LOOKED);
  if (typeof given === 'string') return given;
  const atMs = TIME.read(given.atMs);
  if (atMs === undefined) return 'malformed';
  const stateT = TIME.read(given.stateT);
  return { what: 'looked', id, atMs, ...(stateT !== undefined && { stateT }) };
}

const MAX_FIELDS = 40;
const FIELD_NAME = /^[A-Za-z][A-Za-z0-9]{0,31}$/;

/** A member that is not in the sender's roster appears as its number. */
const member = either(ID, matching(/^#\d{1,3}$/));

/** Any other field may hold any scalar, whatever its declared type. */
const KNOWN: WordTable<keyof EventRecord, Shape> = {
  pad: ID,
  epoch: WHOLE,
  fence: FENCE,
  number: list(WHOLE, 2),
  urgency: WHOLE,
  to: orNull(member),
  robot: member,
  member,
  leader: orNull(member),
  queue: list(member, MAX_ROBOTS),
  until: TIME,
  reason: LINE,
  code: WORD,
  phase: WORD,
  battery: orNull(PERCENT),
  via: ID,
};

const STAMP = { v: oneOf(1), t: TIME, mono: TIME, from: ID, boot: WHOLE, seq: WHOLE, event: WORD };
const STAMPED = fields(STAMP);
const MAX_KEYS = Object.keys(STAMP).length + MAX_FIELDS;

/**
 * Validates messages on the event topic (docs/reference/mqtt.md). Known fields must have their
 * documented types. A newer member may send more: unknown scalar fields are kept for the history,
 * and other unknown fields are omitted.
 * Undefined if the event is invalid, or of a kind that belongs only in traces.
 */
function readEvent(given: JsonObject): EventRecord | undefined {
  const stamp = STAMPED.read(given);
  const keys = Object.keys(given);
  if (stamp === undefined || isRecord(stamp.event) || keys.length > MAX_KEYS) return undefined;
  const record: Record<string, unknown> = stamp;
  for (const field of keys) {
    if (Object.hasOwn(STAMP, field)) continue;
    const known = rowOf(KNOWN, field);
    const result = known ? known.read(given[field]) : simple(field, given[field]);
    if (result !== undefined) record[field] = result;
    else if (known) return undefined;
  }
  return record as EventRecord;
}

function simple(field: string, value: unknown): unknown {
  if (!FIELD_NAME.test(field) || field in Object.prototype) return undefined;
  if (value === null || typeof value === 'boolean') return value;
  return typeof value === 'string' ? LINE.read(value) : NUMBER.read(value);
}
