/** Parses the URL of a webhook. Any part of it may be a secret, so no message repeats it. */

import { attempt } from '../platform/errors.ts';

const FORM = 'use the form https://HOST/PATH';

export const NOTIFY_FORMATS = [
  'json',
  'slack',
  'discord',
  'gotify',
  'pushover',
  'telegram',
  'ping',
] as const;
export type NotifyFormat = (typeof NOTIFY_FORMATS)[number];

/** The query parameters without which a service does not know the recipient. */
const REQUIRED_QUERY: Partial<Record<NotifyFormat, readonly string[]>> = {
  pushover: ['token', 'user'],
  telegram: ['chat_id'],
};

/** Returns the URL, or `problem; fix`. */
export function parseWebhookUrl(text: string, format: NotifyFormat = 'json'): URL | string {
  const trimmed = text.trim();
  if (trimmed === '') return `the URL is empty; ${FORM}`;
  if (!/^https?:\/\/[^/]/i.test(trimmed))
    return `the URL must start with http:// or https:// and a host; ${FORM}`;
  if (/[\s,;]https?:\/\//i.test(trimmed))
    return 'the value contains more than one URL; list each URL separately';
  if (/\p{Cc}/u.test(trimmed))
    return 'the URL contains a line break or a control character; remove it';
  const url = URL.parse(trimmed);
  // In https://me:12/34@host, the parser takes the credentials for the host, which is logged.
  const isAddress = url !== null && (url.username !== '' || /[.:]|^localhost$/.test(url.hostname));
  if (!isAddress && /\/\/.*[/?#].*@/.test(trimmed))
    return 'the username or password contains /, ? or #; encode these as %2F, %3F and %23';
  if (url === null) return `the URL has an invalid host or port; ${FORM}`;
  if (attempt(() => decodeURIComponent(`${url.username}:${url.password}`)) === null)
    return 'the username or password contains %; encode it as %25';
  const required = REQUIRED_QUERY[format] ?? [];
  const missing = required.find((name) => !url.searchParams.get(name));
  if (missing === undefined) return url;
  const query = required.map((name) => `${name}=${name.toUpperCase()}`).join('&');
  return `the format ${format} needs ${missing} in the URL; end the URL with ?${query}`;
}
