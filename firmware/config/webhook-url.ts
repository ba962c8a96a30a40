/** Parses the URL of a webhook. Any part of it may be a secret, so no message repeats it. */

const FORM = 'use the form https://HOST/PATH';

/** Returns the URL, or `problem; fix`. */
export function parseWebhookUrl(text: string): URL | string {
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
  try {
    decodeURIComponent(`${url.username}:${url.password}`);
  } catch {
    return 'the username or password contains %; encode it as %25';
  }
  return url;
}
