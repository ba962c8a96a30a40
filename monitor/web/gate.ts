/** Decides what a request may do, from its token, its cookie and its origin. */

import type { IncomingMessage } from 'node:http';
import { ACCESS_LEVELS, type AccessLevel } from '../view/wire.ts';
import { isLocalClient } from './peer.ts';
import { type HttpResponse, refusal, tooManyRequests } from './response.ts';
import { holderBySession } from './session.ts';
import { headerMistake, type TokenHolder, type Tokens } from './tokens.ts';

export interface GateOptions {
  /** Null lets only this computer read, and no client command. */
  readonly tokens: Tokens | null;
  /** A sentence that explains how to get a token. Any client can read it. */
  readonly tokenHelp: string;
  /** Whether a reverse proxy may forward requests, which can look exactly like local ones. */
  readonly mayBeProxied: boolean;
}

export interface Client {
  /** The name of its token, or null. */
  readonly name: string | null;
  readonly access: AccessLevel;
}

export class Gate {
  private readonly options: GateOptions;
  /** Failed authentications, by remote address. */
  private readonly takeAttempt: (address: string) => boolean;

  constructor(options: GateOptions, wallMs: () => number) {
    this.options = options;
    this.takeAttempt = rateLimit(10, 0.5, wallMs);
  }

  clientOf(request: IncomingMessage): Client {
    const holder = this.holderOf(request);
    if (holder === null) return this.anonymous(request);
    return { name: holder.name, access: holder.access ?? 'command' };
  }

  /** The request's client without its token. */
  anonymous(request: IncomingMessage): Client {
    const isLocal = !this.options.mayBeProxied && isLocalClient(request);
    return { name: null, access: isLocal ? 'read' : 'none' };
  }

  /** Null if the client has the access that it needs. */
  check(request: IncomingMessage, client: Client, needs: AccessLevel): HttpResponse | null {
    if (ACCESS_LEVELS.indexOf(client.access) >= ACCESS_LEVELS.indexOf(needs)) return null;
    const { tokens, tokenHelp } = this.options;
    if (tokens === null && needs !== 'read')
      return refusal(
        403,
        'the monitor is read-only; start it with --tokens FILE to enable commands',
      );
    const rights = client.access === 'read' ? 'read' : 'read, and plan charges';
    if (client.name !== null) return refusal(403, `this token can only ${rights}. ${tokenHelp}`);
    return request.headers.authorization === undefined
      ? unauthorized(`a token is required. ${tokenHelp}`)
      : this.rejectToken(request);
  }

  /** The response to an Authorization header without a valid token. */
  rejectToken({ socket, headers }: IncomingMessage): HttpResponse {
    if (!this.takeAttempt(socket.remoteAddress ?? '')) return tooManyRequests();
    const mistake = headerMistake(headers.authorization);
    return unauthorized(mistake === null ? 'invalid token' : `invalid token: ${mistake}`);
  }

  private holderOf(request: IncomingMessage): TokenHolder | null {
    const { tokens } = this.options;
    if (tokens === null) return null;
    return hasBearer(request)
      ? tokens.holderOf(request.headers.authorization)
      : holderBySession(tokens, request);
  }
}

/** A reverse proxy may add its own Authorization header to a request that has only the cookie. */
export function hasBearer({ headers }: IncomingMessage): boolean {
  return /^Bearer /i.test(headers.authorization ?? '');
}

function unauthorized(error: string): HttpResponse {
  return { ...refusal(401, error), headers: { 'www-authenticate': 'Bearer' } };
}

const MAX_KEYS = 1000;

/** A token bucket for each key. The function takes one token, or returns false if there is none. */
export function rateLimit(burst: number, perSecond: number, wallMs: () => number) {
  const buckets = new Map<string, { left: number; atMs: number }>();
  return (key: string): boolean => {
    const nowMs = wallMs();
    const bucket = buckets.get(key) ?? { left: burst, atMs: nowMs };
    // If the clock was set back, refill from the new time.
    if (nowMs < bucket.atMs) bucket.atMs = nowMs;
    const left = Math.min(burst, bucket.left + ((nowMs - bucket.atMs) / 1000) * perSecond);
    if (left < 1) return false;
    // Evict the least recently used bucket.
    buckets.delete(key);
    if (buckets.size >= MAX_KEYS) buckets.delete(buckets.keys().next().value!);
    buckets.set(key, { left: left - 1, atMs: nowMs });
    return true;
  };
}
