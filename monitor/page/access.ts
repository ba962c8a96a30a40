/**
 * Signs in and out, and sends the page's requests. The page's access is always what the monitor last
 * answered, and never what the page has asked for.
 *
 * The monitor exchanges the token for a cookie (web/session.ts), because a notification's link opens
 * a new tab. A token in the URL (`#token=...`) is removed immediately, so that it does not end up in
 * a bookmark or on a screen.
 */

import { computed, type ReadonlySignal, signal } from '@preact/signals';
import {
  type CommandAnswer,
  type CommandRequest,
  PAGE_HEADER,
  parseJson,
  type Session,
} from '../view/wire.ts';
import { errorOf, failed, interpretResponse } from './command-answer.ts';
import { NOT_RESPONDING } from './live.ts';
import { withStorage } from './storage.ts';

/** Where releases up to 0.6.0 stored the token. */
const STORAGE_KEY = 'roost-token';
/** How long the monitor may take, besides its wait for a member. */
const ANSWER_WITHIN_MS = 10_000;
/** A query may read a month of history on a small board. */
const QUERY_WITHIN_MS = 30_000;
const TOKEN_IN_LINK = /#token=(.+)$/;

interface Reply {
  readonly status: number;
  readonly text: string;
}

const session = signal<Session | null>(null);
const problem = signal<string | null>(null);
/** An accepted token for which the browser keeps no cookie. It lasts until the page is closed. */
let kept: string | null = null;
/** A token from the address, until the monitor has judged it. */
let linked = withStorage((storage) => storage.getItem(STORAGE_KEY));

const send = async (path: string, init: RequestInit, token = kept): Promise<Response> => {
  const response = await window.fetch(new URL(path, window.document.baseURI), {
    ...init,
    cache: 'no-store',
    headers: {
      [PAGE_HEADER]: window.location.origin,
      ...(init.body !== undefined && { 'content-type': 'application/json' }),
      ...(token !== null && { authorization: bearer(token) }),
    },
  });
  if ([401, 403].includes(response.status) && path !== 'api/session') void renew();
  return response;
};
const ask = async (path: string, init: RequestInit, withinMs: number, token = kept) => {
  const late = new AbortController();
  const timer = window.setTimeout(() => late.abort(), withinMs);
  try {
    const response = await send(path, { ...init, signal: late.signal }, token);
    return { status: response.status, text: await response.text() };
  } catch {
    return null;
  } finally {
    window.clearTimeout(timer);
  }
};
const askSession = async (method: 'POST' | 'DELETE', token: string | null) =>
  sessionOf(await ask('api/session', { method }, ANSWER_WITHIN_MS, token));

const useToken = async (token: string): Promise<Failure | null> => {
  const granted = await askSession('POST', token);
  if ('why' in granted) return granted;
  // Only a second request shows whether the browser has kept the cookie.
  const byCookie = await askSession('POST', null);
  kept = 'name' in byCookie && byCookie.name === granted.name ? null : token;
  problem.value = null;
  session.value = granted;
  return null;
};
const dropLinked = (): void => {
  linked = null;
  withStorage((storage) => storage.removeItem(STORAGE_KEY));
};
const refresh = async (): Promise<void> => {
  const token = linked;
  if (token !== null) {
    const failure = await useToken(token);
    if (failure?.isRefusal === false) return;
    if (linked === token) dropLinked();
    if (failure === null) return;
    problem.value = `The monitor refused the link: ${failure.why}.`;
  }
  const answer = await askSession('POST', kept);
  if ('name' in answer) session.value = answer;
  else if (answer.isRefusal && kept !== null) {
    kept = null;
    await refresh();
  } else if (answer.isRefusal) problem.value = `The monitor refused this page: ${answer.why}.`;
};
const signOut = async (): Promise<string | null> => {
  const ended = await askSession('DELETE', null);
  if ('why' in ended) return ended.why;
  dropLinked();
  kept = null;
  problem.value = null;
  // Only a second request shows whether the browser has deleted the cookie.
  const after = await askSession('POST', null);
  session.value = 'name' in after ? after : ended;
  return session.value.name === null ? null : 'it did not delete the cookie';
};

// One exchange at a time, so that an earlier one cannot restore a cookie that a later one deletes.
let exchanges: Promise<unknown> = Promise.resolve();
const queue = <Result>(exchange: () => Promise<Result>): Promise<Result> => {
  const result = exchanges.then(exchange);
  exchanges = result;
  return result;
};
let queuedRenewal: Promise<void> | null = null;
const renew = (): Promise<void> => {
  queuedRenewal ??= queue(() => {
    queuedRenewal = null;
    return refresh();
  });
  return queuedRenewal;
};
const takeFromAddress = (): boolean => {
  if (!window.location.hash.startsWith('#token=')) return false;
  linked = tokenIn(window.location.hash);
  window.history.replaceState(null, '', '#swarm');
  return true;
};
takeFromAddress();
void renew();
window.addEventListener('hashchange', () => takeFromAddress() && renew());
// Another tab may have set or forgotten the token.
window.addEventListener('focus', renew);

export const access = {
  /** Null until the monitor has answered. */
  session: session as ReadonlySignal<Session | null>,
  /** Whether the monitor has accepted a token that can command. */
  hasToken: computed(() => session.value?.access === 'command'),
  /** Whether the monitor shows this page nothing without a token. */
  isLocked: computed(() => session.value?.access === 'none'),
  /** Why the monitor refused the page or the token in its address, or null. */
  problem: problem as ReadonlySignal<string | null>,
  /** Takes a token or a whole link. Resolves to the reason for a failure, or null. */
  signIn: (text: string) => queue(async () => (await useToken(tokenIn(text)))?.why ?? null),
  /** Resolves to the reason why the access has not ended, or null. */
  signOut: () => queue(signOut),
  /** Asks the monitor for the page's access again. */
  renew,
  /** Like `fetch`, with the token. `path` is relative to the page. */
  async fetch(path: string, init: RequestInit): Promise<Response> {
    // The first requests wait for the token in the address.
    if (session.peek() === null) await renew();
    return send(path, init);
  },
  /** A GET request. Null if the monitor does not respond in time. */
  async request(path: string): Promise<Reply | null> {
    if (session.peek() === null) await renew();
    return ask(path, {}, QUERY_WITHIN_MS);
  },
  /** Sends a command and returns its outcome. Never throws. */
  async command(command: CommandRequest): Promise<CommandAnswer> {
    const withinMs = (session.peek()?.replyWithinMs ?? 0) + ANSWER_WITHIN_MS;
    const body = JSON.stringify(command);
    const reply = await ask('api/command', { method: 'POST', body }, withinMs);
    return reply === null
      ? failed('the monitor did not respond; it may still send the command')
      : interpretResponse(reply.status, reply.text);
  },
};

interface Failure {
  readonly why: string;
  /** Whether the monitor has judged the request, so that repeating it is useless. */
  readonly isRefusal: boolean;
}

/** A proxy may answer with any status and text. */
function sessionOf(reply: Reply | null): Session | Failure {
  if (reply === null) return { why: NOT_RESPONDING, isRefusal: false };
  const why = errorOf(reply.text);
  if (why !== null) return { why, isRefusal: true };
  const answer: Session = Object(parseJson(reply.text));
  if (reply.status === 200 && 'access' in answer) return answer;
  return { why: NOT_RESPONDING, isRefusal: false };
}

function tokenIn(text: string): string {
  const encoded = TOKEN_IN_LINK.exec(text.trim())?.[1];
  if (encoded === undefined) return text.trim();
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}

/** Characters that are invalid in a header would throw. Such a token is wrong anyway. */
function bearer(token: string): string {
  return `Bearer ${token.replace(/[^\x20-\x7e]/g, '') || '?'}`;
}
