/**
 * Finds the root cause of common YAML mistakes that are hard to see. The parser reports only their
 * consequences, often in many places.
 */

import { type Document, isScalar, Lexer, type Pair, type Scalar, visit } from 'yaml';
import { describeOddCharacter, oddCharacters } from './text/decode.ts';

export interface Cause {
  /** An index into the text. */
  readonly offset: number;
  readonly what: string;
  readonly fix: string;
}

/** Deeper than any settings file, and still cheap to parse. */
const MAX_BRACKETS = 64;
/** Names, values and punctuation. The parser needs up to 3 KB for each. */
const MAX_TOKENS = 70_000;
const MAX_NUMBER_CHARACTERS = 32;
const MANY_DASHES = /^[ \t]*(?:[-?:][ \t]+){64}/m;

/** Detects nesting or sheer size that would keep the parser busy. */
export function tooComplex(text: string): Cause | null {
  const refuse = (offset: number) => ({
    offset,
    what: 'the YAML is nested too deeply',
    fix: 'check that you specified the right file',
  });
  let [depth, offset, tokens] = [0, 0, 0];
  // Count the lexer's tokens, because brackets in comments and quotes do not nest.
  for (const piece of new Lexer().lex(text)) {
    if (piece === '[' || piece === '{') depth += 1;
    else if (piece === ']' || piece === '}') depth = Math.max(0, depth - 1);
    if (depth > MAX_BRACKETS) return refuse(offset);
    if (MARKS.includes(piece)) continue;
    if (piece.trim() !== '' && ++tokens > MAX_TOKENS)
      return { ...refuse(offset), what: 'the file has too many settings' };
    offset += piece.length;
  }
  const dashes = MANY_DASHES.exec(text);
  return dashes === null ? null : refuse(dashes.index);
}

/** Control characters that the lexer emits between its tokens. */
const SCALAR = '\u001f';
const MARKS = ['\u0002', '\u0018', SCALAR];
/** The typographic quotes, dashes and colons that word processors substitute. */
const TYPESET = /[\u2018-\u201F\u00AB\u2013\u2014\u2212\u2022\uFF1A]/;
const TYPESET_START = /^[\u2018-\u201F\u00AB\u2013\u2014\u2212\u2022]/;

/** The first character that looks like another one, outside of comments. */
export function lookalike(text: string): Cause | null {
  if (oddCharacters(text).length === 0 && !TYPESET.test(text)) return null;
  let offset = 0;
  let isValue = false;
  for (const piece of new Lexer().lex(text)) {
    if (MARKS.includes(piece)) {
      isValue = piece === SCALAR;
      continue;
    }
    const isComment = !isValue && piece.startsWith('#');
    const [odd] = isComment ? [] : oddCharacters(piece);
    if (odd !== undefined) {
      const [what, fix] = describeOddCharacter(piece[odd]!);
      return { offset: offset + odd, what, fix };
    }
    const typeset = isValue ? typesetIn(piece) : null;
    if (typeset !== null) return { ...typeset, offset: offset + typeset.offset };
    offset += piece.length;
    isValue = false;
  }
  return null;
}

function typesetIn(value: string): Cause | null {
  const [first] = value;
  if (TYPESET_START.test(value)) {
    const plain = /[\u2013\u2014\u2212\u2022]/.test(first!)
      ? 'a hyphen (-)'
      : 'a straight quote (")';
    return {
      offset: 0,
      what: `found the typographic character '${first}'`,
      fix: `replace it with ${plain}`,
    };
  }
  const colon = /^["']/.test(value) ? -1 : value.indexOf('\uFF1A');
  if (colon < 0) return null;
  return {
    offset: colon,
    what: "found the full-width colon '\uFF1A'",
    fix: 'replace it with a regular colon and a space',
  };
}

/**
 * Recognizes syntax errors that the parser describes poorly: a pasted code fence, an indented first
 * line, or the space that remains of a removed `# `.
 */
export function knownSyntaxCause(text: string): Cause | null {
  const fence = /^[ \t]*(?:```|~~~)/m.exec(text);
  if (fence !== null)
    return {
      offset: fence.index,
      what: 'this line is a Markdown code fence, not YAML',
      fix: 'remove the lines that contain ```',
    };
  const [first, ...others] = text.matchAll(/^([ \t]*)(?![ \t#]|---)\S/gm);
  const indent = first?.[1]?.length ?? 0;
  if (indent === 0) return straySpace(text);
  if (others.every(([, space]) => space!.length >= indent)) return null;
  return {
    offset: first!.index,
    what: 'this line is indented more than the lines below it',
    fix: 'remove the leading spaces',
  };
}

/** One space before a setting is an indentation only below a key without a value, or below its like. */
function straySpace(text: string): Cause | null {
  const lines = [...text.matchAll(/^ *[^ #\n].*/gm)];
  const at = lines.findIndex(([line]) => /^ [^ ]/.test(line));
  if (at < 1 || !/^ \w+:/.test(lines[at]![0]) || /:\s*(?:#.*)?$/.test(lines[at - 1]![0]))
    return null;
  return { offset: lines[at]!.index, what: 'this setting starts with a space', fix: 'remove it' };
}

/**
 * Keeps mapping keys as typed, so that 01 does not become 1, and keeps numbers with commas in one
 * piece. Returns duplicate keys.
 */
export function normalizeKeys(document: Document, text: string): Cause[] {
  const causes: Cause[] = [];
  visit(document, {
    Map: (_, map) => {
      if (map.flow) map.items = withNumbersJoined(map.items, text);
      const names = new Set<unknown>();
      for (const { key } of map.items) {
        if (!isScalar(key)) continue;
        if (typeof key.value !== 'symbol') key.value = key.source ?? String(key.value ?? '');
        const offset = key.range?.[0] ?? 0;
        if (names.has(key.value) && typeof key.value === 'string')
          causes.push({ offset, what: 'duplicate setting', fix: 'remove one of the two' });
        names.add(key.value);
      }
    },
  });
  return causes;
}

/**
 * In braces, `32,5` parses as the value 32 and a key 5 without a value. It becomes the string that
 * it is outside of braces, because the right fix depends on the setting.
 */
function withNumbersJoined(pairs: readonly Pair[], text: string): Pair[] {
  const kept: Pair[] = [];
  for (const pair of pairs) {
    const { key, value } = pair;
    const number = kept.at(-1)?.value;
    if (isScalar(number) && isScalar(key) && value === null && isSplit(number, key, text)) {
      number.source = `${number.source},${key.source}`;
      number.value = number.source;
      number.range = [number.range![0], key.range![1], key.range![2]];
    } else kept.push(pair);
  }
  return kept;
}

function isSplit(start: Scalar, rest: Scalar, text: string): boolean {
  const [from = 0, end = 0] = start.range ?? [];
  const [restFrom = 0, to = 0] = rest.range ?? [];
  const isAdjacent = restFrom === end + 1 && to - from <= MAX_NUMBER_CHARACTERS;
  return isAdjacent && /^-?\d[\d.,]*,\d[\d.]*(?: ?[%a-z]+)?$/i.test(text.slice(from, to));
}
