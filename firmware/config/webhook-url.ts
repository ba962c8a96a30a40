/** Parses the URL of a webhook. Any part of it may be a secret, so no message repeats it. */

const FORM = 'write it like https://HOST/PATH';

/** Returns the URL, or `problem; fix`. */
export function parseWebhookUrl(text: string): URL | string {
  const trimmed = text.trim();
  if (trimmed === '') return `the URL is empty; ${FORM}`;
  if (!/^https?:\/\/[^/]/i.test(trimmed))
    return `the URL does not start with http:// or https:// and a host; ${FORM}`;
  if (/[\s,;]https?:\/\//i.test(trimmed))
    return 'this is several URLs in one; list each separately';
  if (/\p{Cc}/u.test(trimmed)) return 'the URL has a line break or a control character; remove it';
  const url = URL.parse(trimmed);
  // In https://me:12/34@host, the parser takes the credentials for the host, which is logged.
  const isAddress = url !== null && (url.username !== '' || /[.:]|^localhost$/.test(url.hostname));
  if (!isAddress && /\/\/.*[/?#].*@/.test(trimmed))
    return 'the user name or password has a /, ? or # in it; write %2F, %3F or %23 instead';
  if (url === null) return `the URL's host or port is not valid; ${FORM}`;
  try {
    decodeURIComponent(`${url.username}:${url.password}`);
  } catch {
    return 'the user name or password has a % in it; write %25 instead';
  }
  return url;
}
