/** Searches a file's content for secrets, in pieces, so that a large file is never copied. */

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
