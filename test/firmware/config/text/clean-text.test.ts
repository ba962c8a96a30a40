import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  cleanText,
  describeOddCharacter,
  oddCharacters,
} from '../../../../firmware/config/text/clean-text.ts';
import { inCodePage, SAVED_AS } from '../../../support/saved-as.ts';

const lines = (text: string | object) =>
  typeof text === 'string' ? text.replaceAll('\r\n', '\n').trimEnd() : text;

test.each(Object.entries(SAVED_AS))('%s: all characters are preserved', (_name, saved) => {
  const text = 'swarm: Obstgärten\nstate: ./süd 🐝\n';
  expect(lines(cleanText(saved(text)))).toBe(text.trimEnd());
});

test('a non-UTF-8 character is reported with its position, and is not shown', () => {
  expect(cleanText(inCodePage('a: 1\nb: schlüssel\n'))).toMatchInlineSnapshot(`
    {
      "column": 8,
      "fix": "save the file as UTF-8",
      "line": 2,
      "what": "this character is not valid UTF-8",
    }
  `);
});

test.each([
  ['a program', Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 1, 2, 3, 0xff])],
  ['zeros', new Uint8Array(64)],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('%s is rejected as not text', (_what, bytes) => {
  expect(cleanText(bytes)).toMatchObject({ line: 1, column: 1 });
});

describe('for arbitrary input', () => {
  test('the result is well-formed text or an error position', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const text = cleanText(bytes);
        if (typeof text !== 'string') expect(text.line).toBeGreaterThan(0);
        else expect([text.isWellFormed(), text.includes('\0')]).toEqual([true, false]);
      }),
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
        expect(lines(cleanText(saved(text)))).toBe(text.trimEnd());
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
