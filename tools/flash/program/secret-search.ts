/**
 * The names and contents by which secrets are recognized in any swarm. Content is searched in pieces,
 * so that a large file is never copied.
 */

/**
 * What happens to a secret. A listed directory loses all but the last kind.
 *
 * - `refused`: the command fails if the program names the file.
 * - `withheld`: probably one of Roost's secrets. The match may be wrong, so a program that names the
 *   file still gets it, with a warning. Only the monitor's token file always stays behind.
 * - `own`: a secret that Roost does not use. It is deployed with a warning, because the program needs it.
 */
export type Level = (typeof LEVELS)[number];
const LEVELS = ['refused', 'withheld', 'own'] as const;

export interface Secret {
  readonly level: Level;
  /** A noun phrase, such as "a swarm key". */
  readonly what: string;
}

/**
 * Matches a file that has every pattern somewhere in its Latin-1 text. Each pattern must take linear
 * time, and needs the `g` flag. A string is searched literally.
 */
export interface Rule extends Secret {
  readonly patterns: readonly (RegExp | string)[];
}

export const WINDOW_BYTES = 128 * 1024;
/** Longer than the shortest match of any regular expression in a rule. */
const MIN_OVERLAP = 4096;
const LEADING_MARK = /^(\xEF\xBB\xBF|\xFF\xFE|\xFE\xFF)/;

/** The first of the gravest secrets, or null. */
export function gravest<T extends Secret>(secrets: readonly (T | null | undefined)[]): T | null {
  for (const level of LEVELS) for (const one of secrets) if (one?.level === level) return one;
  return null;
}

/** The gravest rule that `content` matches, or null. */
export function search(content: Buffer, rules: readonly Rule[]): Rule | null {
  const missing = new Set(rules.flatMap(({ patterns }) => patterns));
  let overlap = MIN_OVERLAP;
  for (const one of missing) if (typeof one === 'string') overlap = Math.max(overlap, one.length);
  let start = 0;
  for (const text of windowsOf(content, overlap)) {
    for (const pattern of missing) if (occurs(pattern, text, start)) missing.delete(pattern);
    // A later window begins in the middle of a line, where `^` must not match.
    start = 1;
  }
  return gravest(rules.filter(({ patterns }) => !patterns.some((one) => missing.has(one))));
}

/** The trimmed Latin-1 text of a short file, or null if it is longer than a window. */
export function shortText(content: Buffer): string | null {
  const [first = '', second] = windowsOf(content, 1);
  return second === undefined ? first.trim() : null;
}

function occurs(pattern: RegExp | string, text: string, start: number): boolean {
  if (typeof pattern === 'string') return text.includes(pattern);
  pattern.lastIndex = start;
  return pattern.test(text);
}

/** Each window begins with the last `overlap` characters of the previous one. */
function* windowsOf(content: Buffer, overlap: number): Generator<string> {
  let text = '';
  let isFirst = true;
  const window = (): string => (isFirst ? text.replace(LEADING_MARK, '').trimStart() : text);
  for (let at = 0; at < content.length; at += WINDOW_BYTES) {
    if (text.length >= WINDOW_BYTES) {
      yield window();
      text = text.slice(-overlap);
      isFirst = false;
    }
    text += withoutZeros(content.subarray(at, at + WINDOW_BYTES));
  }
  yield window();
}

/** Without zero bytes, UTF-16 text reads like ASCII. */
function withoutZeros(bytes: Buffer): string {
  if (!bytes.includes(0)) return bytes.toString('latin1');
  const kept = Buffer.allocUnsafe(bytes.length);
  let length = 0;
  for (let at = 0; at < bytes.length; at++) if (bytes[at] !== 0) kept[length++] = bytes[at]!;
  return kept.toString('latin1', 0, length);
}

/** Matches a single text: a name, or the whole of a short file. */
export interface TextRule extends Secret {
  readonly pattern: RegExp;
}

function text(level: Level, what: string, pattern: RegExp): TextRule {
  return { level, what, pattern };
}

function content(level: Level, what: string, ...patterns: RegExp[]): Rule {
  return { level, what, patterns };
}

/** Matched against each component of a path. */
export const NAMES: readonly TextRule[] = [
  text('refused', 'a key', /\.(key|master)$/i),
  text('refused', 'a password file', /\.(password|passwd)$/i),
  text('refused', 'an environment file', /^\.env(\..*|rc)?$|\.env$/i),
  text('refused', 'version control data', /^\.(git|hg|svn)$/),
  text('refused', 'a credential store', /^\.(ssh|gnupg|aws|netrc|npmrc|pypirc)$/),
  text('refused', 'a log', /\.log(\.\d+)?(\.gz)?$|^nohup\.out$/i),
  text('refused', "a broker's database", /^mosquitto\.db$/),
  text('own', 'a credential store', /\.(p12|pfx|jks)$|^secrets\.ya?ml$/i),
  text('withheld', "a monitor's data", /^monitor-(history\.sqlite|notify-\w{6}\.json$)/),
  text('own', 'a notification URL', /^notify\.url/),
  text('withheld', 'a backup', /\.(zip|7z|tgz|tar(\.\w+)?)\.(bak|old|orig|\d+)$/i),
];

/** The name of a file that holds only a password, as for `--wifi-password-file`. */
export const PASSWORD_NAME =
  /^(wi-?fi|wlan|wpa|(.*[-_.]|wifi)?(pass(word|wd|phrase)?|psk|pw)([-_].*)?)(\.(txt|secret|bak|old))?$/i;
export const PASSWORD_TEXT = /^[\x20-\x7e]{8,64}$/;

/** Matched against the whole text of a short file. */
export const WHOLE_TEXTS: readonly TextRule[] = [
  text('refused', 'a swarm key', /^[0-9a-f]{64}$/i),
  text(
    'own',
    'a URL with credentials',
    /^["']?https?:\/\/(?=\S*$)([^/@:]*:[^/@]+@|.*?(ntfy|hook|[?&](token|auth|key|sig)=))/i,
  ),
];

/** A file with only a URL, which is taken for a `urlFile` if its name or mode suggests one. */
export const URL_TEXT = /^["']?https?:\/\/\S+$/i;

const SWARM_FILE = /\bswarm"?:/g;
/** A program's settings may use these words too, but only a swarm file also has robots and a radio. */
const NOTIFY = [SWARM_FILE, /^ *"?notify"?:/gm, /https?:\/\/\w/g];

export const CONTENTS: readonly Rule[] = [
  content('refused', 'a master key', /roost-master-\d+\s+[\w-]{20}/g),
  content('refused', 'a swarm key', /roost-key-\d+\s+swarm=\w/g),
  // The start of every Ed25519 key in PKCS #8, with or without its PEM armor.
  content('refused', 'a release key', /MC4CAQAwBQYDK2VwBCIEI[\w+/]{20}/g),
  content('refused', 'a private key', /PRIVATE KEY-----(?:\s|\\[rn])+(?:[\w+/]{40}|Proc-Type)/g),
  content('refused', "a broker's passwords", /^[\w.-]+:\$[67]\$[\w+/=$]{40}/gm),
  content(
    'refused',
    "a swarm's broker password",
    SWARM_FILE,
    /(?:mqtt|ws)s?:\/\/[^\s:@/]*:[^\s@/]+@/g,
  ),
  content('refused', "a member's state", /^roost-(?:state|places) \d+\s+\S/g),
  content('refused', 'a trace', /^\{"v":\d+,"t":\d+,"mono":/gm),
  content('refused', 'a log', /^\{"level":"\w+","time":"[^"]+","member":/gm),

  // A token from the manual, in a file that is not a valid token file, and the link of `roost up`.
  content(
    'withheld',
    'an access token',
    /^(?:# ?)?[a-z][^\s:=]{0,63}[ \t]+["'`]?[0-9a-f]{48}\W/gim,
  ),
  content('withheld', 'an access token', /\/#token=[\w%-]{16}/g),
  content('own', 'a private key', /^PuTTY-User-Key-File-\d|^-----BEGIN PGP PRIVATE/gm),
  // A finder pattern of the QR code that `roost join` prints: "██ ▄▄▄▄▄ █" in UTF-8.
  content('withheld', 'a QR code', /(?:\xE2\x96\x88){2} (?:\xE2\x96\x84){5} \xE2\x96\x88/g),
  content('own', "a bridge's password", /^[ \t]*remote_password[ \t]+[^\s=:.]/gm),
  content('own', 'password hashes', /^[\w.@-]+:(?:\$(?:apr1|2[aby])\$|\{SHA\})\S{20}/gm),
  content('withheld', 'a broker password', /ROOST_BROKER_PASSWORD(?:=|: )["']?[^\s"'$<{.]/g),
  content('withheld', 'a swarm key', /ROOST_\w{0,40}KEY(?:=|: )["']?[\w+/-]{43}/g),
  content('own', 'a Wi-Fi password', /^(?:\[wifi-security\]|network=\{)/gm, /^[ \t]*psk=\S/gm),
  content('own', 'a Wi-Fi password', /^ *access-points:/gm, /^ +password: \S/gm),
  content(
    'own',
    'a notification URL',
    /hooks\.slack\.com\/\w{1,20}\/\w|discord(?:app)?\.com\/api\/webhooks\/\d|\/\/ntfy\.sh\/[\w-]{8}|\?tpl=yes&/g,
  ),
  content('withheld', 'a notification URL', ...NOTIFY, /^ *"?robots"?:/gm, /^ *"?radio"?:/gm),
  content('own', 'a notification URL', ...NOTIFY),
  content(
    'withheld',
    "a monitor's history",
    /CREATE TABLE stays \(\s+id INTEGER PRIMARY KEY, at_ms/g,
  ),
];
