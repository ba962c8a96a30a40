/** A list is written in the order of bytes, read back as it was, and names nothing outside of the release. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sha256 } from '../../../firmware/update/release.ts';
import { parseSums, releaseId, sumsText } from '../../../tools/release/sums.ts';

const part = fc.stringMatching(/^[A-Za-z0-9_+@-][A-Za-z0-9._+@-]{0,8}$/);
const path = fc.array(part, { minLength: 1, maxLength: 4 }).map((parts) => parts.join('/'));
const files = fc.uniqueArray(fc.record({ path, sha256: fc.stringMatching(/^[0-9a-f]{64}$/) }), {
  selector: (file) => file.path,
  minLength: 1,
  maxLength: 20,
});

test("the checksum list is independent of the files' order, and can be parsed again", async () => {
  await fc.assert(
    fc.property(files, (some) => {
      const text = sumsText(some);
      expect(sumsText([...some].reverse())).toBe(text);
      const again = parseSums(text)!;
      expect(again.length).toBe(some.length);
      expect(sumsText(again)).toBe(text);
    }),
  );
});

test('a list with unsorted or duplicate lines is rejected', () => {
  const [a, b] = ['a', 'b'].map((name) => `${'0'.repeat(64)}  ${name}\n`);
  expect(parseSums(`${a}${b}`)).toHaveLength(2);
  for (const text of [
    `${b}${a}`,
    `${a}${a}`,
    `${a}${b}`.trimEnd(),
    '',
    '\n',
    `${a}\n`,
    `${'A'.repeat(64)}  a\n`,
  ])
    expect(parseSums(text), JSON.stringify(text)).toBeNull();
});

test('any text is parsed or rejected, and no path leaves the release', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom('.', '/', 'a', '\\', '\n', ' ', '-', '\0') }),
      (odd) => {
        const found = parseSums(`${'0'.repeat(64)}  ${odd}\n`);
        for (const file of found ?? [])
          expect(file.path.split('/').every((name) => !['', '.', '..'].includes(name))).toBe(true);
      },
    ),
  );
});

test("a release's ID consists of its version and the hash of its checksum list", () => {
  const sums = Buffer.from(`${'0'.repeat(64)}  a\n`);
  expect(releaseId('1.2.3', sums)).toBe(`1.2.3-${sha256(sums).slice(0, 12)}`);
  expect(releaseId('1.2.3', Buffer.from(`${'1'.repeat(64)}  a\n`))).not.toBe(
    releaseId('1.2.3', sums),
  );
});
