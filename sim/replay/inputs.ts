/**
 * Extracts a member's external inputs from trace records. All other records of an incarnation are
 * the outputs that those inputs caused.
 */

import { MAX_ROBOTS, type Message, memberCount, type Roster } from '../../src/protocol/index.ts';
import type { RoleInput } from '../../src/roles/index.ts';
import { parseFrameName } from '../../src/runtime/frame-name.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { decodeBody, encodeBody } from '../../src/wire/codec.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Line } from './line.ts';
import { withNamedFields } from './older-messages.ts';
import { isOwnServiceFrame, readServiceFrame, withBytes } from './service-frames.ts';
import { validateInput } from './shapes.ts';
import { TraceError } from './trace-error.ts';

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
    case 'aside': {
      const { message, header } = serviceFrameOf(roster, line);
      return { type: 'frame', frame: { ...header, message, tag: NO_TAG }, bytes: 0 };
    }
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

/** Throws TraceError if the record of a service frame is incomplete. */
export function serviceFrameOf(roster: Roster, line: Line) {
  const read = readServiceFrame(roster, line.record);
  if (!('header' in read)) throw incompleteRecordError(line, read.problem);
  return read;
}

/** No sealed frame has this tag, so a replayed frame is never mistaken for an echo. */
const NO_TAG: readonly [number, number] = [-1, -1];

function frameOf(roster: Roster, line: Line): Frame {
  const { event, frame } = line.record;
  const message = withBytes(line.record.message);
  const header = typeof frame === 'string' ? parseFrameName(roster, frame) : null;
  if (!header)
    throw incompleteRecordError(
      line,
      'frame: expected a frame ID such as r1/2/3 whose sender is a member of the swarm',
    );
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
