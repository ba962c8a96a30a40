/**
 * Decodes the bytes of a file that a user saved.
 *
 * Editors, shells and spreadsheets add byte order marks, or write UTF-16 or a legacy code page.
 * Encodings that are unambiguous are accepted. Any other is reported with a position and a fix,
 * because a silently lost character changes a name, path or password.
 */

import { isUtf8 } from 'node:buffer';

export interface TextFault {
  /** Both are 1-based. */
  readonly line: number;
  readonly column: number;
  readonly what: string;
  readonly fix: string;
}

const LINE_END = 0x0a;
const SAVE = 'save the file as UTF-8';
const DATA: TextFault = {
  line: 1,
  column: 1,
  what: 'not a text file',
  fix: 'check that you specified the right file',
};

/** The returned text has LF or CRLF line endings, no byte order mark and no NUL. */
export function cleanText(bytes: Uint8Array): string | TextFault {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const wide = wideOrder(buffer);
  if (wide === 'utf-32') return faultAt('', 0, 'UTF-32 is not supported', SAVE);
  if (wide === null && !isUtf8(buffer)) return notUtf8(buffer);
  const decoded = wide === null ? buffer.toString('utf8') : wideText(buffer, wide);
  const text = withoutCtrlZ(decoded.replace(/^\uFEFF/, '')).replace(/\r(?!\n)/g, '\n');
  if (text.includes('\0')) return DATA;
  if (!text.isWellFormed())
    return faultAt('', 0, 'the file is truncated or damaged', 'save the file again');
  return text;
}

/** Old editors end a file with Ctrl-Z. */
function withoutCtrlZ(text: string): string {
  const end = text.trimEnd();
  return end.endsWith('\u001A') ? end.slice(0, -1) : text;
}

type Wide = 'utf-16le' | 'utf-16be';

/** Detects UTF-16 and UTF-32 by the byte order mark, or by zero bytes in the first characters. */
function wideOrder(bytes: Buffer): Wide | 'utf-32' | null {
  const [first, second, third, fourth] = bytes;
  if (first === 0xff && second === 0xfe)
    return third === 0 && fourth === 0 && bytes.length % 4 === 0 ? 'utf-32' : 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (first === 0 && second === 0) return third === 0xfe && fourth === 0xff ? 'utf-32' : null;
  if (bytes.length % 2 === 1 || bytes.length < 4) return null;
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return 'utf-16le';
  return first === 0 && third === 0 ? 'utf-16be' : null;
}

function wideText(bytes: Buffer, order: Wide): string {
  const whole = bytes.subarray(0, bytes.length - (bytes.length % 2));
  return (order === 'utf-16le' ? whole : Buffer.from(whole).swap16()).toString('utf16le');
}

/** Locates the first invalid line. Its text is not shown, because it may be a password. */
function notUtf8(bytes: Buffer): TextFault {
  if (bytes.includes(0)) return DATA;
  let line = 1;
  for (let start = 0; ; line += 1) {
    const end = bytes.indexOf(LINE_END, start);
    const part = bytes.subarray(start, end < 0 ? bytes.length : end);
    if (!isUtf8(part)) {
      const column = part.toString('utf8').indexOf('\uFFFD') + 1;
      const what = 'this character is not valid UTF-8';
      return { line, column, what, fix: SAVE };
    }
    start = end + 1;
  }
}

/** A fault at the line and column of `index`. */
export function faultAt(text: string, index: number, what: string, fix: string): TextFault {
  const before = text.slice(0, index).split('\n');
  return { line: before.length, column: before.at(-1)!.length + 1, what, fix };
}

/** Characters that look like a space, are invisible, or replace a lost character. */
const ODD =
  /(?![\t\n\r])[\p{Cc}\u00A0\u00AD\u1680\u180E\u2000-\u200B\u200E\u200F\u2028-\u202F\u205F-\u206F\u3000\uFEFF\uFFFD]/gu;

/** The indices of the characters that `ODD` matches. */
export function oddCharacters(text: string): number[] {
  return Array.from(text.matchAll(ODD), ({ index }) => index);
}

/** The description and the fix for one of the `oddCharacters`. */
export function describeOddCharacter(character: string): readonly [what: string, fix: string] {
  const code = `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
  if (character === '\uFFFD')
    return [
      'this character is not valid UTF-8, or was corrupted when the file was saved',
      'retype it, and save the file as UTF-8',
    ];
  if (character === '\u00A0' || character === '\u202F')
    return [`found a no-break space (${code})`, 'replace it with a regular space'];
  if (/\s/.test(character) && character !== '\uFEFF')
    return [`found a special space character (${code})`, 'replace it with a regular space'];
  return [`found an invisible character (${code})`, 'delete it'];
}
