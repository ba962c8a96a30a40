/** HTTP responses: common security headers, JSON bodies and gzip compression. */

import type { IncomingMessage, ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

const compress = promisify(gzip);
/** Below this, compression costs more than it saves. */
const WORTH_COMPRESSING_BYTES = 1024;

/**
 * The policy allows only the monitor's own resources and no inline code, so HTML in a robot's name
 * cannot run.
 */
const HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; " +
    "font-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  // A download link names its page only in the referrer (session.ts).
  'referrer-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(), geolocation=(), microphone=()',
};

export function setCommonHeaders(response: ServerResponse): void {
  for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
}

export interface HttpResponse {
  readonly status: number;
  readonly body: string;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export function json(value: unknown, status = 200): HttpResponse {
  return { status, body: JSON.stringify(value), type: 'application/json' };
}

/** `error` states the problem and the fix. */
export function refusal(status: number, error: string): HttpResponse {
  return json({ schemaVersion: 1, ok: false, error }, status);
}

export function tooManyRequests(): HttpResponse {
  return {
    ...refusal(429, 'too many requests; try again in 5 seconds'),
    headers: { 'retry-after': '5' },
  };
}

/** Sends a response that must not be cached. */
export async function send(
  request: IncomingMessage,
  response: ServerResponse,
  answer: HttpResponse,
): Promise<void> {
  const { status, type = 'text/plain; charset=utf-8', headers = {} } = answer;
  let body: Buffer = Buffer.from(answer.body);
  response.statusCode = status;
  response.setHeader('content-type', type);
  response.setHeader('cache-control', 'no-store');
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
  if (body.length >= WORTH_COMPRESSING_BYTES && takesGzip(request)) {
    body = await compress(body);
    response.setHeader('content-encoding', 'gzip');
    response.setHeader('vary', 'accept-encoding');
  }
  response.setHeader('content-length', body.length);
  response.end(request.method === 'HEAD' ? undefined : body);
}

export function takesGzip({ headers }: IncomingMessage): boolean {
  return /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/.test(String(headers['accept-encoding'] ?? ''));
}
