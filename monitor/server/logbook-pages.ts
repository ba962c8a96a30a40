/**
 * Splits a logbook into messages that any broker accepts, and joins them again. The pages are slices
 * of one compressed reply, so neither equal times nor new entries can shift an entry between them.
 */

import { deflateSync, inflateSync } from 'node:zlib';
import { fields, TEXT, WHOLE } from '../../src/common/shape.ts';
import { readJson } from '../ingest/json.ts';
import { type LogbookReply, MAX_REPLY_BYTES, readLogbookReply } from './logbook-requests.ts';

/** With its envelope and topic, a page is under 1,000 bytes, about the size of a member's state. */
const PAGE_CHARACTERS = 720;
/** The pages are sent together, and Mosquitto queues 1,000 messages for a client by default. */
const MAX_PAGES = 500;
const MAX_REPLIES = 64;
const PAGE = fields({ id: TEXT, page: WHOLE, pages: WHOLE, data: TEXT });

/** `id` distinguishes the replies of several monitors, and those to repeated requests. */
export function pagesOf(reply: LogbookReply, id: string): string[] {
  const json = Buffer.from(JSON.stringify(reply));
  const text = deflateSync(json).toString('base64');
  const pages = Math.ceil(text.length / PAGE_CHARACTERS);
  if (pages > MAX_PAGES || json.length > MAX_REPLY_BYTES) {
    const entries = reply.entries.slice(0, reply.entries.length / 2);
    return pagesOf({ ...reply, entries, truncated: true }, id);
  }
  return Array.from({ length: pages }, (_, page) => {
    const data = text.slice(page * PAGE_CHARACTERS, (page + 1) * PAGE_CHARACTERS);
    return JSON.stringify({ id, page, pages, data });
  });
}

/** Collects the replies to one request. Pages may arrive in any order, and more than once. */
export class ReplyCollector {
  readonly replies: LogbookReply[] = [];
  /** The pages of incomplete replies, by reply and page number. */
  private readonly partial = new Map<string, Map<number, string>>();

  get pendingPages(): number {
    return [...this.partial.values()].reduce((sum, pages) => sum + pages.size, 0);
  }

  /** Ignores anything but a page. */
  take(payload: Uint8Array): void {
    const reply = this.takePage(payload);
    if (reply) this.replies.push(reply);
  }

  private takePage(payload: Uint8Array): LogbookReply | null {
    const given = PAGE.read(readJson(payload, { bytes: 2048, depth: 1, values: 16 }));
    if (given === undefined) return null;
    const { id, page, pages, data } = given;
    if (page >= pages || pages > MAX_PAGES) return null;
    if (!this.partial.has(id) && this.partial.size >= MAX_REPLIES) return null;
    const received = this.partial.get(id) ?? new Map<number, string>();
    this.partial.set(id, received.set(page, data));
    if (received.size < pages) return null;
    this.partial.delete(id);
    return unpack(Array.from({ length: pages }, (_, index) => received.get(index)).join(''));
  }
}

function unpack(text: string): LogbookReply | null {
  try {
    const limits = { maxOutputLength: MAX_REPLY_BYTES };
    return readLogbookReply(inflateSync(Buffer.from(text, 'base64'), limits));
  } catch {
    return null;
  }
}
