/** User-supplied names that need escaping. */

import * as fc from 'fast-check';

/** SSIDs: up to 32 bytes of any printable text. */
export const ssids = fc
  .string({ unit: 'grapheme', minLength: 1, maxLength: 32 })
  .filter((text) => Buffer.byteLength(text) <= 32 && !/\p{Cc}/u.test(text));
export const NASTY = [
  '"',
  "'",
  '\\',
  'a: b',
  '#x',
  '- x',
  '{x}',
  '&a',
  '*a',
  '!x',
  '%',
  '`id`',
  '$(id)',
  '$x',
  ' x ',
  'ja',
  'yes',
  '1',
  'null',
  '~',
  'Müller',
  '🤖',
  'a;b',
  '65;66;',
  '[wifi]',
  '\u2028',
  '\ufeff',
];
