/**
 * POSTs notifications to a URL. Everything in the URL but its host may be a secret, and a reply may
 * repeat it, so messages contain only the host, status codes and error codes.
 */

import { STATUS_CODES } from 'node:http';
import { exchange, type HttpOptions, type Reply } from './http.ts';
import { type Notification, prefixOf } from './notification.ts';
import type { Failure, Target } from './outbox.ts';

// The request bodies of notification services. A service may reject keys that collide with its own,
// so each gets only those that it documents. Alarm text must never become markup or a mention.

type FormatName = 'json' | 'slack' | 'discord' | 'gotify' | 'pushover' | 'telegram';

interface Format {
  /** The service expects its address in the body, so the URL's query moves there. */
  readonly takesQuery?: boolean;
  body(notification: Notification, query: Readonly<Record<string, string>>): object;
}

const DISCORD_NO_EMBEDS = 1 << 2;
const DISCORD_SILENT = 1 << 12;

export const FORMATS: Readonly<Record<FormatName, Format>> = {
  json: { body: (notification) => notification },
  slack: {
    body: ({ text, url }) => ({
      text: fit(escapeText(text, url, withoutMarkdown).replaceAll('&', '&amp;'), 4000),
      mrkdwn: false,
      unfurl_links: false,
      unfurl_media: false,
    }),
  },
  discord: {
    body: ({ text, event, url }) => ({
      content: fit(
        escapeText(text, url, (line) => line.replace(/[\\*_~`|[\]#]/g, '\\$&')),
        2000,
      ),
      allowed_mentions: { parse: [] },
      flags: DISCORD_NO_EMBEDS | (event === 'cleared' ? DISCORD_SILENT : 0),
    }),
  },
  gotify: {
    body: ({ title, message, priority, url }) => ({
      title,
      message,
      priority: rescale(priority, { quiet: 2, normal: 5, urgent: 8 }),
      extras: {
        'client::display': { contentType: 'text/plain' },
        ...(url && { 'client::notification': { click: { url } } }),
      },
    }),
  },
  pushover: {
    takesQuery: true,
    body: ({ title, message, priority, url }, { html: _, ...query }) => ({
      ...(url && { url }),
      ...query,
      title: fit(title, 250),
      message: fit(message, 1024),
      // Priority 2 would repeat until the owner confirms it, even after the alarm has cleared.
      priority: rescale(priority, { quiet: -1, normal: 0, urgent: 1 }),
    }),
  },
  telegram: {
    takesQuery: true,
    body: ({ text, event }, { parse_mode: _, ...query }) => ({
      ...query,
      text: fit(text, 4096),
      link_preview_options: { is_disabled: true },
      disable_notification: event === 'cleared',
    }),
  },
};

function rescale(priority: number, scale: Record<'quiet' | 'normal' | 'urgent', number>): number {
  if (priority === 3) return scale.normal;
  return priority > 3 ? scale.urgent : scale.quiet;
}

/** Escapes every line except the notification's link. */
function escapeText(
  text: string,
  url: string | undefined,
  escapeLine: (line: string) => string,
): string {
  return text
    .split('\n')
    .map((line) => (line === url ? line : escapeLine(line)))
    .join('\n');
}

const FULL_WIDTH_OFFSET = 0xfee0;

/**
 * Mattermost always renders Markdown, and Slack would show its escapes, so markup becomes full-width
 * characters. An underscore within a word, as in an ID, is not markup.
 */
function withoutMarkdown(text: string): string {
  return text.replace(/[\\*~`|[\]$#]|(?<![a-z\d])_|_(?![a-z\d])/gi, (character) =>
    String.fromCharCode(character.charCodeAt(0) + FULL_WIDTH_OFFSET),
  );
}

const ENDING_LENGTH = 700;

/** Keeps the last whole lines of a text that is too long, because they have the fix, link and delay. */
function fit(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text.toWellFormed();
  const endingAt = text.indexOf('\n', text.length - ENDING_LENGTH);
  const ending = `…${endingAt < 0 ? '' : text.slice(endingAt)}`;
  return (prefixOf(text, maxLength - ending.length) + ending).toWellFormed();
}

interface WebhookOptions extends HttpOptions {
  readonly label: string;
  readonly format?: FormatName;
}

const REFUSAL_HINTS: Readonly<Record<number, string>> = {
  401: "check the URL's token or password",
  403: "check that the URL's credentials are allowed to post to this recipient",
  404: 'check the URL, and that its webhook still exists',
  410: 'the webhook or its channel no longer exists, so create a new one',
};

/** A user name and password in `url` are sent as basic authentication. */
export function webhookTarget(url: URL, options: WebhookOptions): Target {
  const { label, format = 'json' } = options;
  const query = Object.fromEntries(url.searchParams);
  const isForDiscord = isDiscord(url, format);
  const endpoint = isForDiscord ? withConfirmation(url) : new URL(url);
  if (FORMATS[format].takesQuery) endpoint.search = '';
  // ntfy opens the link in this header on a tap. It would override the owner's own parameter.
  const takesClick = format === 'json' && !('click' in query || 'x-click' in query);
  return {
    label,
    async send(notification, signal) {
      const json = FORMATS[format].body(notification, query);
      const headers = takesClick && notification.url ? { 'x-click': notification.url } : {};
      const reply = await exchange(endpoint, { method: 'POST', json, headers, signal }, options);
      if ('reason' in reply) return reply;
      const permanent = isForDiscord ? discordFailure(reply.status) : null;
      return permanent ?? failureOf(reply, rejectionHint(format));
    },
  };
}

/** `ifRejected` is the advice for a request whose content the server refuses. */
export function failureOf({ status, headers }: Reply, ifRejected: string): Failure | null {
  if (status >= 200 && status < 300) return null;
  const reason = `HTTP ${status} ${STATUS_CODES[status] ?? ''}`.trim();
  const retryAfterMs = parseRetryAfter(headers['retry-after']);
  if (status >= 500 || status === 408 || status === 425 || status === 429)
    return { kind: 'unavailable', reason, retryAfterMs };
  if (status === 400 || status === 413 || status === 415 || status === 422)
    return { kind: 'rejected', reason: `${reason}; ${ifRejected}` };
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
