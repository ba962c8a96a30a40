/**
 * POSTs notifications to a URL. Everything in the URL but its host may be a secret, and a reply may
 * repeat it, so messages contain only the host, status codes and error codes.
 */

import { request as httpRequest, type IncomingMessage, STATUS_CODES } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { TcpSocketConnectOpts } from 'node:net';
import { FORMATS, type FormatName } from './formats.ts';
import type { Failure, Target } from './outbox.ts';

interface WebhookOptions {
  readonly label: string;
  readonly userAgent: string;
  readonly format?: FormatName;
  readonly timeoutMs?: number;
  readonly tcp?: Partial<TcpSocketConnectOpts>;
}

/** For the whole exchange up to the reply's headers, however slowly the bytes arrive. */
const TIMEOUT_MS = 20_000;

const NETWORK_ERRORS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'the server closed the connection without a reply',
  ENOTFOUND: 'host not found',
  EAI_AGAIN: 'the hostname cannot be resolved',
  EHOSTUNREACH: 'host unreachable',
  ENETUNREACH: 'network unreachable',
  EPROTO: 'TLS handshake failed; check whether the URL should start with http://',
};

const REFUSAL_HINTS: Readonly<Record<number, string>> = {
  401: "check the URL's token or password",
  403: "check that the URL's credentials are allowed to post to this recipient",
  404: 'check the URL, and that its webhook still exists',
  410: 'the webhook or its channel no longer exists, so create a new one',
};

/** A user name and password in `url` are sent as basic authentication. */
export function webhookTarget(url: URL, options: WebhookOptions): Target {
  const { label, userAgent, tcp, format = 'json', timeoutMs = TIMEOUT_MS } = options;
  const query = Object.fromEntries(url.searchParams);
  const isForDiscord = isDiscord(url, format);
  const endpoint = isForDiscord ? withConfirmation(url) : new URL(url);
  if (FORMATS[format].takesQuery) endpoint.search = '';
  // ntfy opens the link in this header on a tap. It would override the owner's own parameter.
  const takesClick = format === 'json' && !('click' in query || 'x-click' in query);
  const request = url.protocol === 'https:' ? httpsRequest : httpRequest;
  return {
    label,
    send(notification, signal) {
      const body = Buffer.from(JSON.stringify(FORMATS[format].body(notification, query)));
      const headers = {
        'content-type': 'application/json',
        'content-length': body.length,
        'user-agent': userAgent,
        connection: 'close',
        ...(takesClick && notification.url && { 'x-click': notification.url }),
      };
      const outcome = Promise.withResolvers<Failure | null>();
      const post = request(endpoint, { ...tcp, method: 'POST', headers, signal });
      const finish = (failure: Failure | null): void => {
        clearTimeout(timer);
        outcome.resolve(failure);
        // The body of the reply is never read, so its size does not matter.
        post.destroy();
      };
      const reason = `no reply within ${timeoutMs / 1000} s`;
      const timer = setTimeout(() => finish({ kind: 'unavailable', reason }), timeoutMs);
      post.on('response', (response) => {
        response.on('error', () => {});
        const permanent = isForDiscord ? discordFailure(response.statusCode) : null;
        finish(permanent ?? failureOf(response, format));
      });
      post.on('error', (error) => finish({ kind: 'unavailable', reason: describeError(error) }));
      post.end(body);
      return outcome.promise;
    },
  };
}

function failureOf(
  { statusCode: status = 0, headers }: IncomingMessage,
  format: FormatName,
): Failure | null {
  if (status >= 200 && status < 300) return null;
  const reason = `HTTP ${status} ${STATUS_CODES[status] ?? ''}`.trim();
  const retryAfterMs = parseRetryAfter(headers['retry-after']);
  if (status >= 500 || status === 408 || status === 425 || status === 429)
    return { kind: 'unavailable', reason, retryAfterMs };
  if (status === 400 || status === 413 || status === 415 || status === 422)
    return { kind: 'rejected', reason: `${reason}; ${rejectionHint(format)}` };
  // A redirect could lead to a login page that answers 200, or hand the alarm to another host.
  const hint =
    status < 400
      ? 'redirects are not followed, so use the final URL'
      : (REFUSAL_HINTS[status] ?? 'check the URL and its credentials');
  return { kind: 'misconfigured', reason: `${reason}; ${hint}`, retryAfterMs };
}

function rejectionHint(format: FormatName): string {
  if (format !== 'json')
    return `check the URL's credentials and recipient, and that the service uses the format ${format}`;
  const others = Object.keys(FORMATS).filter((name) => name !== format);
  return `the service may need its own format (${others.join(', ')}); set format for the target, or use --notify-format`;
}

/** The header holds seconds or a date. */
function parseRetryAfter(header = ''): number | undefined {
  const ms = /^\d+(\.\d+)?$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now();
  return Number.isNaN(ms) ? undefined : ms;
}

function describeError({ code = 'unknown error' }: NodeJS.ErrnoException): string {
  if (Object.hasOwn(NETWORK_ERRORS, code)) return NETWORK_ERRORS[code]!;
  if (/CERT|SIGNATURE/.test(code))
    return `its TLS certificate is not trusted (${code}); for a private CA, set NODE_EXTRA_CA_CERTS`;
  return code.startsWith('HPE_') ? `the reply is not valid HTTP (${code})` : code;
}

// What Discord's webhooks require beyond their request body.

/** The format identifies a proxy, and the host identifies the endpoint that takes Slack's format. */
export function isDiscord({ hostname }: URL, format: FormatName): boolean {
  return format === 'discord' || /(^|\.)discord(app)?\.com\.?$/.test(hostname);
}

/** Without `wait`, Discord reports success even for a message that it then fails to save. */
function withConfirmation(url: URL): URL {
  const confirmed = new URL(url);
  confirmed.searchParams.set('wait', 'true');
  return confirmed;
}

/** A deleted webhook never returns, and Discord restricts clients that keep calling it. */
export function discordFailure(status: number | undefined): Failure | null {
  if (status !== 401 && status !== 404) return null;
  return {
    kind: 'rejected',
    reason: `HTTP ${status}; the webhook was deleted or its URL is incomplete, so copy a new URL from the Discord channel's settings and restart the monitor`,
    retryAfterMs: Number.POSITIVE_INFINITY,
  };
}
