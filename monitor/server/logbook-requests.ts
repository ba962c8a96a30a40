/**
 * The messages with which `roost logs` asks a monitor for a logbook. They go through the broker, because
 * the monitor locks its history file, and its page may listen only on another computer's loopback.
 */

import { fields, maybe, orNull, Shape, TEXT } from '../../src/common/shape.ts';
import { ID, LINE, TIME } from '../ingest/fields.ts';
import { readJson } from '../ingest/json.ts';
import type { LogbookAnswer } from '../view/logbook.ts';

export const MAX_PAGED_ENTRIES = 5000;
export const MAX_REPLY_BYTES = 4 * 1024 * 1024;

export interface LogbookRequest {
  /** The last level of the reply's topic. */
  readonly client: string;
  readonly member: string;
  /** The range ends now. It is a length, so that the two computers' clocks need not agree. */
  readonly lengthMs: number;
  /** If set, only the monitor with this name replies. */
  readonly hub?: string | undefined;
}

export interface LogbookReply extends Pick<LogbookAnswer, 'entries' | 'truncated'> {
  readonly hub: string;
  /** Where the monitor's history begins. Of several monitors, the one with the longest history is used. */
  readonly sinceMs: number | null;
}

export function logbookRequestTopic(swarm: string): string {
  return `roost/${swarm}/hub/logbook`;
}

export function logbookReplyTopic(swarm: string, client: string): string {
  return `${logbookRequestTopic(swarm)}/${client}`;
}

const REQUEST = fields({
  client: ID,
  member: ID,
  lengthMs: TIME,
  hub: new Shape((hub) => LINE.read(hub)),
});

/** Null if the request is invalid. */
export function readLogbookRequest(payload: Uint8Array): LogbookRequest | null {
  return REQUEST.read(readJson(payload, { bytes: 1024, depth: 1, values: 16 })) ?? null;
}

const ENTRY = fields({
  id: TEXT,
  kind: TEXT,
  severity: TEXT,
  text: TEXT,
  code: maybe(orNull(TEXT)),
  atMs: TIME,
  untilMs: orNull(TIME),
});

/** Null if the reply is invalid. Its texts still need escaping for a terminal. */
export function readLogbookReply(payload: Uint8Array): LogbookReply | null {
  const reply = readJson(payload, {
    bytes: MAX_REPLY_BYTES,
    depth: 4,
    values: 40 * MAX_PAGED_ENTRIES,
  });
  if (typeof reply === 'string') return null;
  const { hub, entries, truncated, sinceMs } = reply;
  if (
    typeof hub !== 'string' ||
    !Array.isArray(entries) ||
    !entries.every((entry) => ENTRY.fits(entry))
  )
    return null;
  return { hub, entries, truncated: truncated === true, sinceMs: TIME.read(sinceMs) ?? null };
}
