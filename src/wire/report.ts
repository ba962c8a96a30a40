/**
 * Encodes a member's telemetry compactly enough for a slow radio.
 *
 * A report is the CBOR array `[what, gateway, one or more maps]`, with known field names and values
 * replaced by numbers (report-dictionary.ts). It contains only null, booleans, integers, text,
 * lists and maps. Decoding accepts only the canonical encoding, so a reader never meets an
 * unexpected type.
 */
import { Decoder, Encoder } from 'cbor-x';
import { type MemberIndex, memberCount, type Roster } from '../protocol/index.ts';
import { equalBytes } from './bytes.ts';
import { Malformed } from './fields.ts';
import { FIELDS, numbersOf, valuesOf } from './report-dictionary.ts';

/** The values that a report can carry. Numbers are integers from 0 to 2^32-1. */
export type Plain = null | boolean | number | string | readonly Plain[] | PlainFields;
export interface PlainFields {
  readonly [field: string]: Plain;
}

/** `state` and `counts` have one map, and `events` has one per event (report-fields.ts). */
export type ReportKind = 'state' | 'counts' | 'events';

export interface ReportContent {
  readonly what: ReportKind;
  /** The only gateway that publishes for this member, so that nothing is published twice. */
  readonly gateway: MemberIndex;
  readonly fields: readonly PlainFields[];
}

/** The maximum size of an encoded report. */
export const MAX_REPORT_BYTES = 1024;
/** The maximum number of events in one report. */
export const MAX_EVENTS = 8;

const KINDS: readonly ReportKind[] = ['state', 'counts', 'events'];
const FIELD_NUMBERS = numbersOf(FIELDS);
const MAX_UINT = 0xffffffff;
const MAX_DEPTH = 5;
/** Longer strings and field names are truncated. */
const MAX_TEXT_CHARACTERS = 120;

// Separate instances without records, as in codec.ts. A tag on each map would cost three bytes.
const ENCODING = { useRecords: false, tagUint8Array: false, useTag259ForMaps: false };
const encoder = new Encoder(ENCODING);
const decoder = new Decoder({ useRecords: false, mapsAsObjects: false });

/**
 * Converts a value to what a report can carry. Numbers are rounded and strings truncated. A value
 * that is negative, too large, too deep or of another type becomes null. Undefined fields are
 * omitted.
 */
export function plainOf(value: unknown, depth = 0): Plain {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'number') return uintOf(value);
  if (typeof value === 'string') return textOf(value);
  if (typeof value !== 'object' || value === null || depth === MAX_DEPTH) return null;
  if (Array.isArray(value)) return value.map((item) => plainOf(item, depth + 1));
  return plainFields(value, depth);
}

export function plainFields(value: object, depth = 0): PlainFields {
  const entries = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(
    entries.map(([field, item]) => [textOf(field), plainOf(item, depth + 1)]),
  );
}

function uintOf(value: number): number | null {
  const rounded = Math.round(value);
  // `|| 0` turns negative zero into zero.
  return rounded >= 0 && rounded <= MAX_UINT ? rounded || 0 : null;
}

/** Truncates, and replaces lone surrogates, which UTF-8 cannot encode. */
function textOf(text: string): string {
  if (text.length <= MAX_TEXT_CHARACTERS) return text.toWellFormed();
  return text.slice(0, MAX_TEXT_CHARACTERS).toWellFormed();
}

/** A known field name is packed as its number n, and a known string value as -1 - n. */
type Packed = null | boolean | number | string | Packed[] | Map<number | string, Packed>;

export class ReportCodec {
  private readonly values: readonly string[];
  private readonly valueNumbers: ReadonlyMap<string, number>;
  private readonly members: number;

  constructor(roster: Roster) {
    this.values = valuesOf(roster);
    this.valueNumbers = numbersOf(this.values);
    this.members = memberCount(roster);
  }

  /** Returns null if the report is too long. */
  encode({ what, gateway, fields }: ReportContent): Uint8Array | null {
    const packed = fields.map((each) => this.pack(each));
    const bytes = encoder.encode([KINDS.indexOf(what), gateway, ...packed]);
    return bytes.length > MAX_REPORT_BYTES ? null : Uint8Array.from(bytes);
  }

  /** Returns null if the bytes are not a valid report. Never throws. */
  decode(bytes: Uint8Array): ReportContent | null {
    if (bytes.length > MAX_REPORT_BYTES) return null;
    try {
      const content = this.read(decoder.decode(bytes));
      const again = this.encode(content);
      // Accept only the canonical encoding: no tags, no floats, and no text for a dictionary entry.
      return again && equalBytes(again, bytes) ? content : null;
    } catch {
      // Malformed, or CBOR that cbor-x rejects (it throws several kinds of error).
      return null;
    }
  }

  private read(decoded: unknown): ReportContent {
    if (!Array.isArray(decoded)) throw new Malformed();
    const [number, gateway, ...packed] = decoded as unknown[];
    const what = typeof number === 'number' ? KINDS[number] : undefined;
    if (what === undefined) throw new Malformed();
    if (typeof gateway !== 'number' || !Number.isInteger(gateway)) throw new Malformed();
    if (gateway < 0 || gateway >= this.members) throw new Malformed();
    const max = what === 'events' ? MAX_EVENTS : 1;
    if (packed.length < 1 || packed.length > max) throw new Malformed();
    return { what, gateway, fields: packed.map((each) => this.unpackFields(each, 0)) };
  }

  private pack(value: Plain): Packed {
    if (typeof value === 'string') {
      const number = this.valueNumbers.get(value);
      return number === undefined ? value : -1 - number;
    }
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item: Plain) => this.pack(item));
    const packed = new Map<number | string, Packed>();
    for (const [field, item] of Object.entries(value as PlainFields))
      packed.set(FIELD_NUMBERS.get(field) ?? field, this.pack(item));
    return packed;
  }

  private unpack(value: unknown, depth: number): Plain {
    if (value === null || typeof value === 'boolean') return value;
    if (typeof value === 'string') return value;
    if (typeof value === 'number') return this.unpackNumber(value);
    if (depth === MAX_DEPTH) throw new Malformed();
    if (Array.isArray(value)) return value.map((item) => this.unpack(item, depth + 1));
    return this.unpackFields(value, depth);
  }

  private unpackNumber(value: number): number | string {
    if (!Number.isInteger(value) || value > MAX_UINT) throw new Malformed();
    if (value >= 0) return value;
    const word = this.values[-1 - value];
    if (word === undefined) throw new Malformed();
    return word;
  }

  private unpackFields(value: unknown, depth: number): PlainFields {
    if (!(value instanceof Map)) throw new Malformed();
    const entries = [...(value as Map<unknown, unknown>)].map(([key, item]) => {
      const field = typeof key === 'number' ? FIELDS[key] : key;
      if (typeof field !== 'string') throw new Malformed();
      return [field, this.unpack(item, depth + 1)] as const;
    });
    return Object.fromEntries(entries);
  }
}
