/**
 * Schedules, replaces and cancels messages on an ntfy topic.
 *
 * The sequence ID is always in the path. A server before 2.16 answers that with 404 and stores
 * nothing, whereas it would ignore a header, and later deliver every message.
 */

import { parseJson } from '../../src/common/json.ts';
import { exchange, type HttpOptions, type Request } from './http.ts';
import type { Notification } from './notification.ts';
import type { Failure } from './outbox.ts';
import { failureOf } from './webhook.ts';

/** Every time is on the server's clock, because a board's clock is often wrong after a power cut. */
export interface NtfyAnswer {
  readonly atMs: number;
}

export interface NtfyQuota extends NtfyAnswer {
  /** How many more messages the server accepts from this client today. */
  readonly remaining: number;
}

/** A failure of the kind `rejected` means that the server cannot hold such a message. */
export interface NtfyTopic {
  /** The URL without credentials and query. Must never be printed. */
  readonly secretId: string;
  /** Costs no message. Fails unless the server is ntfy. */
  quota(signal?: AbortSignal): Promise<NtfyQuota | Failure>;
  /** Replaces an undelivered message with the same ID. */
  schedule(
    id: string,
    notification: Notification,
    delayMs: number,
    signal?: AbortSignal,
  ): Promise<NtfyAnswer | Failure>;
  cancel(id: string, signal?: AbortSignal): Promise<NtfyAnswer | Failure>;
}

/** The fields of ntfy's answers that matter here. Another server may send any JSON. */
interface Document {
  readonly code?: unknown;
  readonly http?: unknown;
  readonly sequence_id?: unknown;
  readonly time?: unknown;
  readonly expires?: unknown;
  readonly stats?: { readonly messages_remaining?: unknown } | null;
}

const TEMPLATE_PARAMETERS = ['tpl', 'template', 'x-template'];
/** ntfy refuses to delay an e-mail or a phone call. */
const IMMEDIATE_PARAMETERS = [
  'e',
  'mail',
  'email',
  'e-mail',
  'x-email',
  'x-e-mail',
  'call',
  'x-call',
];
const PAGE_NOT_FOUND = 40401;
const NOT_NTFY: Failure = {
  kind: 'misconfigured',
  reason: 'the reply is not from ntfy; a proxy must forward all paths',
};

/** Null unless the URL has a topic, and ntfy's host name or template parameter. */
export function ntfyTopic(url: URL, http: HttpOptions): NtfyTopic | null {
  const hasTemplate = TEMPLATE_PARAMETERS.some((name) => url.searchParams.has(name));
  if (!(hasTemplate || url.hostname.startsWith('ntfy.')) || !/\/[\w-]{1,64}$/.test(url.pathname))
    return null;
  const change = async (id: string, request: Request): Promise<NtfyAnswer | Failure> => {
    const endpoint = new URL(url);
    endpoint.pathname += `/${id}`;
    for (const name of IMMEDIATE_PARAMETERS) endpoint.searchParams.delete(name);
    const answer = await ask(endpoint, request, http);
    if ('reason' in answer) return answer;
    const { atMs, document, failure } = answer;
    if (document.code === PAGE_NOT_FOUND)
      return { kind: 'rejected', reason: 'the server is older than ntfy 2.16' };
    if (failure !== null) return failure;
    if (document.sequence_id !== id) return NOT_NTFY;
    // Such a server accepts the message, and then drops it.
    if (document.expires === document.time)
      return { kind: 'rejected', reason: 'the server has no message cache' };
    return { atMs };
  };
  return {
    secretId: url.origin + url.pathname,
    async quota(signal) {
      const endpoint = new URL('v1/account', url);
      const auth = url.searchParams.get('auth');
      if (auth !== null) endpoint.searchParams.set('auth', auth);
      const answer = await ask(endpoint, { method: 'GET', signal }, http);
      if ('reason' in answer) return answer;
      const { atMs, document, failure } = answer;
      // A server before 2.0 has no accounts.
      if (document.code === PAGE_NOT_FOUND) return { atMs, remaining: Number.POSITIVE_INFINITY };
      if (failure !== null) return failure;
      if (!document.stats) return NOT_NTFY;
      return { atMs, remaining: Number(document.stats.messages_remaining ?? 0) };
    },
    schedule(id, json, delayMs, signal) {
      const headers = { 'x-delay': `${delayMs / 1000}s` };
      return change(id, { method: 'POST', json, headers, signal });
    },
    cancel: (id, signal) => change(id, { method: 'DELETE', signal }),
  };
}

async function ask(
  url: URL,
  request: Request,
  http: HttpOptions,
): Promise<(NtfyAnswer & { document: Document; failure: Failure | null }) | Failure> {
  const reply = await exchange(url, { ...request, readsBody: true }, http);
  if ('reason' in reply) return reply;
  const document: Document = Object(parseJson(reply.body));
  const failure = failureOf(reply, "check the URL's query, and the server's message-delay-limit");
  // Only ntfy itself can tell what it supports. A proxy may answer anything while ntfy restarts.
  if (failure?.kind === 'rejected' && document.http !== reply.status) return NOT_NTFY;
  return { atMs: Date.parse(reply.headers.date ?? '') || Date.now(), document, failure };
}
