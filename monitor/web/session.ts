/**
 * The cookie that stands for a token in a browser, and its route /api/session. Safari deletes what a
 * script has stored after some weeks without a visit, but keeps a cookie that the server has set.
 *
 * A browser also attaches a cookie to requests from other ports of the host, and sends it to their
 * servers. So the cookie does not contain the token, and counts only for the page that received it.
 */

import type { IncomingMessage } from 'node:http';
import { PAGE_HEADER } from '../view/wire.ts';
import { type HttpResponse, json } from './response.ts';
import type { Tokens } from './tokens.ts';

/** The longest that browsers allow. Every visit renews it. */
const MAX_AGE_S = 400 * 24 * 3600;
const LOOPBACK = /^(?:::1$|(?:::ffff:)?127\.)/;

/** Null unless the request comes from a script of the page that it names. */
function pageOf({ headers }: IncomingMessage): URL | null {
  // Another origin may send this header only after a preflight, which the monitor never grants.
  const page = String(headers[PAGE_HEADER]);
  return (headers.origin ?? page) === page ? URL.parse(page) : null;
}

/** A server on another port of this machine must not be able to replay a phone's cookie. */
function scopeOf({ socket }: IncomingMessage, page: URL): string {
  const { remoteAddress = '', localAddress } = socket;
  const isLocal = remoteAddress === localAddress || LOOPBACK.test(remoteAddress);
  return `${page.origin} ${isLocal ? 'local' : 'remote'}`;
}

/** Monitors on several ports of one host each have their own. */
function cookieName({ port }: URL): string {
  return `roost-session${port && `-${port}`}`;
}

/** Returns the name of the token that the request's cookie stands for, or null. */
export function nameBySession(tokens: Tokens, request: IncomingMessage): string | null {
  const page = pageOf(request);
  if (page === null) return null;
  const prefix = `${cookieName(page)}=`;
  const values = (request.headers.cookie ?? '')
    .split(/; */)
    .flatMap((cookie) => (cookie.startsWith(prefix) ? cookie.slice(prefix.length) : []));
  return tokens.nameOfSession(values, scopeOf(request, page));
}

/** Sets or renews the cookie for the token `name`, or deletes it for null. */
export function answerSession(
  tokens: Tokens | null,
  request: IncomingMessage,
  name: string | null,
): HttpResponse {
  const page = pageOf(request);
  const answer = json({ schemaVersion: 1, name });
  if (page === null) return answer;
  const value = tokens && name !== null ? tokens.sessionOf(name, scopeOf(request, page)) : '';
  // Without a path, the cookie applies to api/, also below the prefix of a reverse proxy.
  const cookie = [
    `${cookieName(page)}=${value}`,
    `Max-Age=${value === '' ? 0 : MAX_AGE_S}`,
    'HttpOnly',
    'SameSite=Strict',
    ...(page.protocol === 'https:' ? ['Secure'] : []),
  ];
  return { ...answer, headers: { 'set-cookie': cookie.join('; ') } };
}
