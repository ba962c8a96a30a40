/**
 * The cookie that stands for a token in a browser. Safari deletes what a script has stored
 * after some weeks without a visit, but keeps a cookie that the server has set.
 *
 * A browser also attaches a cookie to requests from other ports of the host, and sends it to their
 * servers. So the cookie does not contain the token, and counts only for the page that received it.
 */

import type { IncomingMessage } from 'node:http';
import { PAGE_HEADER } from '../view/wire.ts';
import { isSameMachine } from './peer.ts';
import type { TokenHolder, Tokens } from './tokens.ts';

/** The longest that browsers allow. Every visit renews it. */
const MAX_AGE_S = 400 * 24 * 3600;

/** Null unless the request comes from a script of the page that it names. */
function pageOf({ headers }: IncomingMessage): URL | null {
  // Another origin may send this header only after a preflight, which the monitor never grants.
  const page = String(headers[PAGE_HEADER]);
  return (headers.origin ?? page) === page ? URL.parse(page) : null;
}

/** A link cannot send the page's header. It only reads, and no other origin sees the response. */
function linkingPageOf({ method, headers, socket }: IncomingMessage): URL | null {
  if (method !== 'GET' || PAGE_HEADER in headers) return null;
  const scheme = 'encrypted' in socket ? 'https' : 'http';
  return URL.parse(headers.referer ?? `${scheme}://${headers.host}`);
}

/** A server on another port of this machine must not be able to replay a phone's cookie. */
function scopeOf({ socket }: IncomingMessage, page: URL): string {
  return `${page.origin} ${isSameMachine(socket) ? 'local' : 'encrypted'}`;
}

/** Monitors on several ports of one host each have their own. */
function cookieName({ port }: URL): string {
  return `roost-session${port && `-${port}`}`;
}

/** Returns the holder of the token that the request's cookie stands for, or null. */
export function holderBySession(tokens: Tokens, request: IncomingMessage): TokenHolder | null {
  const page = pageOf(request) ?? linkingPageOf(request);
  if (page === null) return null;
  const prefix = `${cookieName(page)}=`;
  const values = (request.headers.cookie ?? '')
    .split(/; */)
    .flatMap((cookie) => (cookie.startsWith(prefix) ? cookie.slice(prefix.length) : []));
  return tokens.holderOfSession(values, scopeOf(request, page));
}

/** The headers that set or renew the cookie for the token `name`, or delete it for null. */
export function cookieHeaders(
  tokens: Tokens | null,
  request: IncomingMessage,
  name: string | null,
): Record<string, string> {
  const page = pageOf(request);
  if (page === null) return {};
  const value = tokens && name !== null ? tokens.sessionOf(name, scopeOf(request, page)) : '';
  // Without a path, the cookie applies to api/, also below the prefix of a reverse proxy.
  const cookie = [
    `${cookieName(page)}=${value}`,
    `Max-Age=${value === '' ? 0 : MAX_AGE_S}`,
    'HttpOnly',
    'SameSite=Strict',
    ...(page.protocol === 'https:' ? ['Secure'] : []),
  ];
  return { 'set-cookie': cookie.join('; ') };
}
