/**
 * Turns broker messages into validated telemetry for the fold.
 *
 * The broker may let anyone publish, so a message's size, format and claimed sender are all
 * untrusted. Invalid messages are dropped and counted by reason. Nothing here throws.
 */
import { DROP_REASONS, type DropReason } from '../view/drops.ts';
import type { MemberState, Telemetry } from '../view/telemetry.ts';
import { readEvent } from './event.ts';
import { time } from './fields.ts';
import { type JsonBounds, type JsonFields, readJson } from './json.ts';
import { readState } from './state.ts';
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
