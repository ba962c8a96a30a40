import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  decodeText,
  describeOddCharacter,
  oddCharacters,
} from '../../../../firmware/settings/text/decode.ts';
import { textOf } from '../../../../firmware/settings/text/read-file.ts';
import { inCodePage, SAVED_AS } from '../../../support/saved-as.ts';

const lines = (text: string) => text.replaceAll('\r\n', '\n').trimEnd();

test.each(Object.entries(SAVED_AS))('%s: all characters are preserved', (_name, saved) => {
  const text = 'swarm: Obstgärten\nstate: ./süd 🐝\n';
  expect(lines(decodeText(saved(text)))).toBe(text.trimEnd());
});

test('a non-UTF-8 character is reported with its position, and is not shown', () => {
  expect(() => textOf(inCodePage('a: 1\nb: schlüssel\n'), 'f')).toThrow(
    /^f:2:8: this character is not valid UTF-8[^ü]*$/,
  );
});

test.each([
  ['a program', Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 1, 2, 3, 0xff])],
  ['UTF-16 without a mark', Buffer.from('secret', 'utf16le')],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('the error for %s names the encoding to use', (_what, bytes) => {
  expect(() => textOf(bytes, 'f')).toThrow('save it as UTF-8');
});

describe('for arbitrary input', () => {
  test('the result is well-formed text', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => decodeText(bytes).isWellFormed()),
      { numRuns: 300 },
    );
  });

  test('text round-trips through every supported encoding', async () => {
    const texts = fc.array(fc.stringMatching(/^[ -~äöüßéЖ果]{1,20}$/), {
      minLength: 1,
      maxLength: 5,
    });
    await fc.assert(
      fc.property(texts, fc.constantFrom(...Object.values(SAVED_AS)), (given, saved) => {
        const text = `a: ${given.join('\n')}`;
        expect(lines(decodeText(saved(text)))).toBe(text.trimEnd());
      }),
      { numRuns: 300 },
    );
  });
});

test('invisible and space-like characters are detected and named', () => {
  expect(oddCharacters('a\tb\r\nc d')).toEqual([]);
  expect(oddCharacters('a\u00A0b\u200Bc\uFFFD')).toEqual([1, 3, 5]);
  expect(describeOddCharacter('\u00A0')).toMatchInlineSnapshot(`
    [
      "found a no-break space (U+00A0)",
      "replace it with a regular space",
    ]
  `);
  expect(describeOddCharacter('\u200B')[0]).toMatchInlineSnapshot(
    `"found an invisible character (U+200B)"`,
  );
  expect(describeOddCharacter('\uFFFD')[0]).toMatchInlineSnapshot(
    `"this character is not valid UTF-8, or was corrupted when the file was saved"`,
  );
});
