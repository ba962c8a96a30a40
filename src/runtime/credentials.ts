/**
 * Finds credentials in free text by their shape, and leaves the rest readable. The text is
 * untrusted, so each pattern is either bounded or consumes what it scans.
 */

export type Span = readonly [start: number, length: number];

/** Matches the name of a variable, option or setting that holds a secret. */
export const SECRET_NAME =
  /pass(?:word|wd|phrase)|secret|token|credential|api.?key|authorization|cookie|(?:^|[\W_])(?:pass|pw|psk|kek|auth|sig)$|[\W_](?:key\d?|pwd)$/i;
/** Excludes `TokenError`, `max_tokens` and `secrets.py`. */
const CREDENTIAL_NAME = new RegExp(
  `(?:${SECRET_NAME.source}|credentials|(?:secret|access)key|^pwd|[?&-]signature)$`,
  'i',
);

/** The first group is the secret, and ends the match. */
const SHAPES: readonly RegExp[] = [
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY[\s\S]*?(?:-----END [A-Z ]{0,40}-----|$))/g,
  /(roost-(?:key|master)-\d+ .*)/g,
  /\b(?:Bearer|Basic) (?![A-Z]?[a-z]{1,16}\b)([\w+/=.~-]{8,})/g,
  // A password hash, and a JSON web token.
  /(\$(?:\d[a-z]?|y|apr1)\$\S{16,})/g,
  /\b(eyJ[\w.-]{16,})/g,
];

/** A swarm key looks like a digest, and the path of a notification topic like any other. */
const POSSIBLE_SHAPES: readonly RegExp[] = [
  /\b([0-9a-f]{64})\b/gi,
  /https?:\/\/[^\s/?#]*[/?#](\S+)/gi,
];

/** What follows a URL's scheme, up to the next URL. A password may contain spaces. */
const ADDRESS =
  /(?<=:\\?\/\\?\/)(?:[^\s:/@[]{0,99}:(?!\d+\b|\s)[^\n@/]{1,199}@)?(?:(?!:\\?\/\\?\/)\S)+/g;
/** `USER:PASSWORD` whose `@` was cut off, as opposed to `HOST:PORT`. */
const CUT_LOGIN = /^[^:/?#['"]*:(?!(?:\d{0,5}|port|none|undefined)(?:[/?\\'"]|[.,:;)\]>…]*$))/i;

/** A name and its separator, as in `a=`, `"a": `, `--a ` and `'--a', `. */
const NAME = /([?&]?(?<![\w.-])[\w.-]{1,64})(\\?["']? {0,9}(?:=>?|:) {0,9}|\\?["'], ?| {1,9})/g;
/** The closing quote may have been cut off. */
const QUOTED = /b?(\\?["'])((?:(?!\1)(?:\\.|.))*)/sy;
const UNQUOTED = /\([^)]*|(?:(?!\\?["'](?:[\s,)\]}]|$)|[&;][\w-]{1,64}=|[,;:)](?:\s|$))\S)*/y;
/** The value of these headers has several words. */
const HEADER = /(?:Digest .*|(?:(?:Basic|Bearer|Token|Bot|ApiKey) )?(?:; |[^\s"'])*)/iy;
/** For other commands, `-p` is a port or a path. */
const SHORT_PASSWORD_OPTION = /(?:sshpass\W{1,9}-p|mosquitto_\w{2,3}\b.*-P)$/;

/** Replaces each credential with `...`. Call it before truncating, which can destroy a shape. */
export function hideCredentials(text: string): string {
  return replaceSpans(text, credentialSpans(text), '...');
}

/** For text that a program never meant to publish: also hides whatever may be a key or a topic. */
export function hidePossibleCredentials(text: string): string {
  return replaceSpans(text, credentialSpans(text, [...SHAPES, ...POSSIBLE_SHAPES]), '...');
}

/**
 * For one setting or argument. Removes keys, and everything before a URL's host, since a password
 * may contain any character. A web URL's path and query go too, because a webhook's token is there.
 */
export function withoutSecrets(text: string): string {
  return text
    .replace(/^(\s*notify\b[^=]*=).+/s, '$1...')
    .replace(/(:\/\/).*@/gs, '$1...@')
    .replace(/(https?:\/\/[^\s/?#]*)[/?#]\S+/gi, '$1/...')
    .replace(/\b[0-9a-f]{64}\b/gi, '...');
}

/** All rules search the original text, so that one cannot leave half of another's secret. */
export function* credentialSpans(
  text: string,
  shapes: readonly RegExp[] = SHAPES,
): Generator<Span> {
  for (const shape of shapes)
    for (const { 0: found, 1: secret = '', index } of text.matchAll(shape))
      yield [index + found.length - secret.length, secret.length];
  for (const { 0: address, index } of text.matchAll(ADDRESS)) {
    yield [index, loginLength(address)];
    // A webhook has its token in the path.
    for (const word of address.matchAll(/[\w-]{20,}/g))
      if (looksRandom(word[0])) yield [index + word.index, word[0].length];
  }
  yield* namedSpans(text);
}

/** Overlapping and adjacent spans share one marker. */
export function replaceSpans(text: string, spans: Iterable<Span>, marker: string): string {
  const hidden = new Uint8Array(text.length);
  for (const [start, length] of spans) hidden.fill(1, start, start + length);
  let result = '';
  for (let at = 0; at !== -1;) {
    const start = hidden.indexOf(1, at);
    if (start === -1) return result + text.slice(at);
    result += text.slice(at, start) + marker;
    at = hidden.indexOf(0, start);
  }
  return result;
}

/** Random text changes between capitals, small letters and digits far more often than names do. */
export function looksRandom(word: string): boolean {
  const changes =
    word.match(/[a-z](?=[A-Z\d])|[A-Z](?=\d)|\d(?=[a-zA-Z])|[A-Z]{2}(?=[a-z])/g) ?? [];
  const isKeySized = word.length === 43 && !word.startsWith('/');
  return /[A-Z]/.test(word) && changes.length >= (isKeySized ? 4 : word.length / 5);
}

/** The login includes the user name, which may be a token. */
function loginLength(address: string): number {
  const lastAt = address.lastIndexOf('@');
  if (lastAt === -1) return CUT_LOGIN.test(address) ? address.length : 0;
  const authority = address.split('/', 1)[0]!;
  // A password may contain a slash, but a path or a query may also contain an @.
  const isInPath = /^[^@]*:\d{2,5}$/.test(authority) && /\/@|\?\w+=/.test(address);
  return authority.includes(':') && !isInPath ? lastAt : Math.max(0, authority.lastIndexOf('@'));
}

/** The values of parameters, options and headers whose name announces a credential. */
function* namedSpans(text: string): Generator<Span> {
  let scannedTo = 0;
  for (const { 0: head, 1: name = '', 2: separator = '', index } of text.matchAll(NAME)) {
    const at = index + head.length;
    if (at <= scannedTo) continue;
    const isLogin = /^(?:-u|--(?:proxy-)?user)$/.test(name);
    const before = text.slice(Math.max(0, index - 200), index);
    if (!isLogin && !namesCredential(before, name, separator)) continue;
    const [start, value] = valueAt(text, at, name, before);
    scannedTo = start + value.length;
    const isProse = start === at && continuesSentence(head, value, text.slice(at, at + 40));
    const isEmpty = /^(?:none|null|undefined|true|false|[.…]*|\W)$/i.test(value);
    if (isLogin ? /:(?!\/\/)/.test(value) : !isProse && !isEmpty) yield [start, value.length];
  }
}

function namesCredential(before: string, name: string, separator: string): boolean {
  if (/^-p$/i.test(name)) return SHORT_PASSWORD_OPTION.test(before + name);
  // `/etc/passwd: ...` and `r1.key: ...` only name a file.
  if (separator.startsWith(':') && (before.endsWith('/') || name.includes('.'))) return false;
  return (name.startsWith('-') || /[=:]/.test(separator)) && CREDENTIAL_NAME.test(name);
}

function valueAt(
  text: string,
  at: number,
  name: string,
  before: string,
): [start: number, value: string] {
  QUOTED.lastIndex = at;
  const quoted = QUOTED.exec(text)?.[2];
  if (quoted !== undefined) return [QUOTED.lastIndex - quoted.length, quoted];
  // In `'--password=two words'`, the quote precedes the name.
  const isArgument = name.startsWith('--') && /["']$/.test(before);
  const end = isArgument ? text.slice(at, at + 200).indexOf(before.at(-1)!) : -1;
  if (end !== -1) return [at, text.slice(at, at + end)];
  const pattern = /(?:authorization|cookie)$/i.test(name) ? HEADER : UNQUOTED;
  pattern.lastIndex = at;
  return [at, pattern.exec(text)![0]];
}

/** Recognizes `invalid token: expired`, `wrong password: try again` and `--token is required`. */
function continuesSentence(head: string, value: string, rest: string): boolean {
  if (!head.endsWith(': ')) return head.endsWith(' ') && /^(?:is|must|or|and|--.*)$/.test(value);
  if (/pass\w|key/i.test(head)) return /^[A-Z]?[a-z]+ [a-z]/.test(rest);
  return /^(?:[A-Z]?[a-z]{1,15}|\d{1,3})\.?$/.test(value);
}
