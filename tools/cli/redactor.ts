/**
 * Removes secrets from text in two ways: by value, for the secrets that were found on the machine,
 * and by shape, for those that only a log still contains.
 */

import { unescape as percentDecoded } from 'node:querystring';
import {
  credentialSpans,
  looksRandom,
  replaceSpans,
  SECRET_NAME,
  type Span,
} from '../../src/runtime/credentials.ts';

export const REDACTED = 'REDACTED';

/** Includes spaces in a password, which the URL parser accepts. */
const URL_TEXT =
  /\b[a-z][a-z\d+]{1,15}:(?:\\?\/){2}(?:[^\s:/@]{0,99}:(?!\d+\b)[^\n@/]{1,199}@)?\S+/gi;
/** The value is matched ahead, because it may contain the next assignment. */
const ASSIGNMENT =
  /(?<![\w.-])([\w.-]{1,64})(\\?["']?[ \t]{0,9}[=:][ \t]{0,9}|[ \t])(?=("[^"\n]{0,999}"|'[^'\n]{0,999}'|\S{1,999}))/g;

const SHAPES: readonly RegExp[] = [
  /(?<=\b(?:Bearer|Basic) )[\w+/=.~-]{8,}/g,
  // A key in hex.
  /[0-9a-f]{32,}/gi,
  // An access point's MAC address reveals where the owner lives.
  /\b(?:[0-9a-f]{2}:){5,}[0-9a-f]{2}\b/gi,
];

/** Shorter secrets also occur inside ordinary words, so they match only whole words. */
const DISTINCT_LENGTH = 8;

export class Redactor {
  private readonly secrets = new Set<string>();

  /** Remembers a secret in the encodings in which a log may contain it. */
  add(value: string): void {
    const secret = value.trim().toWellFormed();
    if (secret === '') return;
    const encoded = encodeURIComponent(secret);
    const escaped = JSON.stringify(secret).slice(1, -1);
    for (const form of [
      secret,
      percentDecoded(secret),
      encoded,
      encoded.replaceAll('%20', '+'),
      escaped,
    ])
      this.secrets.add(form);
    if (secret.length >= DISTINCT_LENGTH) this.addBytes(Buffer.from(secret));
    if (/^[0-9a-f]{64}$/i.test(secret)) this.addBytes(Buffer.from(secret, 'hex'));
  }

  addBytes(bytes: Buffer): void {
    for (const encoding of ['hex', 'base64', 'base64url'] as const)
      this.secrets.add(bytes.toString(encoding).replace(/=+$/, ''));
  }

  /** Remembers each word that could be a secret. Paths, options and short words are too common. */
  addWords(text: string): void {
    this.learn(text);
    for (const word of text.replace(URL_TEXT, ' ').split(/[\s"'=,:;]+/))
      if (word.length >= DISTINCT_LENGTH && !isPlainArgument(word)) this.add(word);
  }

  /** Remembers the secrets in the URLs and assignments of a configuration text. */
  learn(text: string): void {
    for (const { value } of secretAssignments(text))
      if (!isPlainArgument(value)) this.add(unquoted(value).replace(/["',]+$/, ''));
    for (const [url] of text.matchAll(URL_TEXT)) {
      const { login, rest } = splitUrl(url);
      // A long user name without a password is a token.
      if (login.includes(':') || login.length >= DISTINCT_LENGTH) {
        this.add(login);
        this.add(login.slice(login.indexOf(':') + 1));
      }
      for (const part of rest.split(/[/?#&="',]/))
        if (part.length >= DISTINCT_LENGTH) this.add(part);
    }
  }

  /** All rules search the original text, so that one cannot leave half of another's secret. */
  redact(text: string): string {
    const spans = [...this.knownSpans(text), ...credentialSpans(text), ...suspectSpans(text)];
    return replaceSpans(text, spans, REDACTED);
  }

  private *knownSpans(text: string): Generator<Span> {
    for (const secret of this.secrets)
      for (let at = text.indexOf(secret); at !== -1; at = text.indexOf(secret, at + 1)) {
        const neighbors = text.charAt(at - 1) + text.charAt(at + secret.length);
        if (secret.length >= DISTINCT_LENGTH || !/[a-z\d]/i.test(neighbors))
          yield [at, secret.length];
      }
  }
}

/** A report goes to strangers, so it also omits what only might be a secret. */
function* suspectSpans(text: string): Generator<Span> {
  for (const shape of SHAPES)
    for (const { 0: found, index } of text.matchAll(shape)) yield [index, found.length];
  for (const { 0: word, index } of text.matchAll(/[\w+/-]{20,}/g))
    if (looksRandom(word)) yield [index, word.length];
  for (const { start, value } of secretAssignments(text)) {
    // An unquoted value may contain spaces.
    const end = value === unquoted(value) ? text.indexOf('\n', start) : start + value.length;
    yield [start, (end === -1 ? text.length : end) - start];
  }
  for (const { 0: url, index } of text.matchAll(URL_TEXT)) {
    const { scheme, login, rest } = splitUrl(url);
    // A webhook's secret may be anywhere in its URL, even in the hostname.
    if (/^http/i.test(scheme)) yield [index + scheme.length, url.length - scheme.length];
    yield [index + scheme.length, login.length];
    yield [index + url.length - rest.length, rest.length];
  }
}

/** Works on invalid URLs too. `rest` follows the host and its delimiter. */
function splitUrl(url: string): { scheme: string; login: string; rest: string } {
  const [, scheme = '', login = '', host = '', rest = ''] =
    /^(.*?\/\\?\/)(?:(.*)@)?([^/?#]*).?(.*)$/s.exec(url) ?? [];
  // After a query has begun, the @ may be part of a token.
  const isHost = !/[?#].*=/.test(login);
  return { scheme, login, rest: isHost ? rest : url.slice(url.lastIndexOf(`@${host}`) + 1) };
}

/** Finds `password=VALUE`, `"token": "VALUE"` and `--api-key VALUE`. */
function* secretAssignments(text: string): Generator<{ start: number; value: string }> {
  for (const match of text.matchAll(ASSIGNMENT)) {
    const [head, name = '', separator = '', value = ''] = match;
    const isAssigned = separator.trim() !== '' || name.startsWith('--');
    const isSecret = SECRET_NAME.test(name) || /^key=/i.test(head);
    // `passwordFile: PATH` and `r1.key: not found` only name a file.
    const isFile = /file$/i.test(name) || /\.(key|password): $/.test(head);
    if (isAssigned && isSecret && !isFile) yield { start: match.index + head.length, value };
  }
}

/** Whether the word is a long option, a path or the name of a script. */
export function isPlainArgument(word: string): boolean {
  return /^(--[a-z-]+|\.\.?\/[\w./%-]+|(\/[a-z][\w.%-]*){2,}|[\w./-]+\.(py|[mc]?[jt]s|sh|ya?ml))$/.test(
    word,
  );
}

export function unquoted(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/, '$2');
}
