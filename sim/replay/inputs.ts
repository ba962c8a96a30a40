/**
 * Extracts a member's external inputs from trace records. All other records of an incarnation are
 * the outputs that those inputs caused.
 */

import { isObject } from '../../src/common/json.ts';
import { MAX_ROBOTS, type Message, memberCount, type Roster } from '../../src/protocol/index.ts';
import type { RoleInput } from '../../src/roles/index.ts';
import { parseFrameName } from '../../src/runtime/frame-name.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { decodeBody, encodeBody } from '../../src/wire/codec.ts';
import type { Frame, FrameHeader } from '../../src/wire/frame.ts';
import {
  ADMINISTRATOR,
  isServiceFrame,
  NEWCOMER,
  type ServiceFrame,
} from '../../src/wire/service-frames.ts';
import { type Line, TraceError } from './lines.ts';
import { withNamedFields } from './older-messages.ts';
import { validateInput } from './shapes.ts';

type ReplayInput =
  | { readonly type: 'frame'; readonly frame: Frame; readonly bytes: number }
  | { readonly type: 'input'; readonly input: RoleInput }
  | { readonly type: 'saved'; readonly save: number };

/** Whether the record is of an external input. */
export function isInput(record: TraceRecord): boolean {
  const { event, frame } = record;
  switch (event) {
    case 'rx':
    case 'timer':
    case 'input':
    case 'saved':
      return true;
    case 'drop':
      return frame !== undefined;
    case 'aside':
      return !isOwnServiceFrame(record);
    default:
      return false;
  }
}

/** Records that are never inputs: noise, foreign frames, and alarms about another wire version. */
export function isNoise({ event, frame, kind, wire }: TraceRecord): boolean {
  if (event === 'alarm') return wire !== undefined;
  return event === 'drop' && frame === undefined && kind === undefined;
}

/** Throws TraceError if the record is incomplete. */
export function inputOf(roster: Roster, line: Line): ReplayInput {
  const { record } = line;
  switch (record.event) {
    case 'timer':
      needNumber(line, 'at');
      return { type: 'input', input: { type: 'tick' } };
    case 'input': {
      needNumber(line, 'at');
      const checked = validateInput(record.input);
      if (!('value' in checked)) throw incompleteRecordError(line, `input.${checked.problem}`);
      return { type: 'input', input: checked.value };
    }
    case 'saved':
      return { type: 'saved', save: needNumber(line, 'save') };
    case 'aside':
      return { type: 'frame', frame: serviceFrameOf(roster, line), bytes: 0 };
    default:
      return { type: 'frame', frame: frameOf(roster, line), bytes: needNumber(line, 'bytes') };
  }
}

/** Adds to a record the default fields that older releases did not write. */
export function withDefaults(line: Line, given: ReplayInput): Line {
  if (given.type !== 'input' || !('report' in given.input)) return line;
  const written = line.record.input as { readonly report: object };
  const report = { ...given.input.report, ...written.report };
  const input = Object.assign({}, line.record.input, { report });
  return { ...line, record: { ...line.record, input } };
}

const INVALID_FRAME =
  'frame: expected a frame ID such as r1/2/3 whose sender is a member of the swarm';

/**
 * Sending a service frame uses up a sequence number, and receiving one updates the replay guard. The
 * trace omits its content, on which nothing depends. Throws TraceError if the record is incomplete.
 */
export function serviceFrameOf(roster: Roster, line: Line): Frame {
  const { kind, frame } = line.record;
  if (typeof kind !== 'string' || !isServiceFrame({ kind }))
    throw incompleteRecordError(line, 'kind: unknown service frame type');
  const header = typeof frame === 'string' ? serviceHeaderOf(roster, frame) : null;
  if (!header) throw incompleteRecordError(line, INVALID_FRAME);
  // The driver reads only the kind.
  return { ...header, message: { kind } as ServiceFrame, tag: NO_TAG };
}

/** No sealed frame has this tag, so a replayed frame is never mistaken for an echo. */
const NO_TAG: readonly [number, number] = [-1, -1];

function frameOf(roster: Roster, line: Line): Frame {
  const { event, frame } = line.record;
  const message = withBytes(line.record.message);
  const header = typeof frame === 'string' ? parseFrameName(roster, frame) : null;
  if (!header) throw incompleteRecordError(line, INVALID_FRAME);
  if (event === 'rx') needNumber(line, 'at');
  if (!isMessage(roster, message))
    throw incompleteRecordError(line, 'message: not a valid message in this wire format version');
  return { ...header, message: withNamedFields(message, roster.pads.length), tag: NO_TAG };
}

/** Whether the value is a valid wire message, as decided by the codec. */
function isMessage(roster: Roster, value: unknown): value is Message {
  try {
    const message = value as Message;
    const pad = 'pad' in message ? message.pad : -1;
    if ('pad' in message && roster.pads[pad] === undefined) return false;
    const bounds = {
      robots: MAX_ROBOTS,
      served: roster.robots.length,
      members: Math.max(memberCount(roster), MAX_ROBOTS),
      pads: roster.pads.length,
    };
    return decodeBody(message.kind, encodeBody(message, bounds), pad, bounds) !== null;
  } catch {
    // The value lacks the fields of its message kind.
    return false;
  }
}

function needNumber(line: Line, field: keyof TraceRecord): number {
  const value = line.record[field];
  if (typeof value !== 'number') throw incompleteRecordError(line, `${field}: expected number`);
  return value;
}

function incompleteRecordError({ number, record }: Line, what: string): TraceError {
  return new TraceError(
    number,
    `invalid '${record.event}' record from ${record.from}: ${what}`,
    `the trace was edited or written by another version of Roost, so replay only the lines before this one (head -n ${number - 1})`,
  );
}

/** Whether the record is of a service frame that the member sent itself. */
export function isOwnServiceFrame({ event, from, frame }: TraceRecord): boolean {
  return event === 'aside' && typeof frame === 'string' && frame.startsWith(`${from}/`);
}

/** Senders without a roster index. */
const OUTSIDE: readonly number[] = [ADMINISTRATOR, NEWCOMER];

function serviceHeaderOf(roster: Roster, name: string): FrameHeader | null {
  const source = OUTSIDE.find((one) => name.startsWith(`#${one}/`));
  if (source === undefined) return parseFrameName(roster, name);
  // Parse the name with a valid index, then put the real source back.
  const header = parseFrameName(roster, `#0${name.slice(name.indexOf('/'))}`);
  return header && { ...header, source };
}

/**
 * Restores the byte strings of a service message, which JSON has turned into `{"0": 7, "1": 9}`.
 */
function withBytes(message: unknown): unknown {
  if (!isObject(message)) return message;
  const { kind } = message;
  if (typeof kind !== 'string' || !isServiceFrame({ kind })) return message;
  return Object.fromEntries(
    Object.entries(message).map(([field, value]) => [field, bytesOf(value) ?? value]),
  );
}

/** Null if the value is not a byte string. */
function bytesOf(value: unknown): Uint8Array | null {
  if (!isObject(value)) return null;
  const bytes: unknown[] = Object.values(value);
  const isByte = (byte: unknown) => Number.isInteger(byte) && (byte as number) >> 8 === 0;
  const isList = Object.keys(value).every((key, index) => key === String(index));
  return isList && bytes.every(isByte) ? Uint8Array.from(bytes as number[]) : null;
}
