/** Decodes the files that users save, and finds the characters that they cannot see. */

import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/**
 * A byte order mark selects UTF-8 or UTF-16, and `encoding` applies without one. Invalid bytes become
 * U+FFFD, and lines end with LF or CRLF.
 */
export function decodeText(bytes: Uint8Array, encoding = 'utf-8'): string {
  return legacyHookDecode(bytes, encoding).replace(/\r(?!\n)/g, '\n');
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
  if (character === '\0')
    return [
      'this is not a UTF-8 text file',
      'check that it is the right file, and save it as UTF-8',
    ];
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
