/** Lines of a trace as editors and shells leave them, and one that is longer than any memory. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { linesOf } from '../../../sim/replay/lines.ts';
import { scratchFolder } from '../../support/scratch.ts';

const path = join(scratchFolder(), 'trace.ndjson');

async function read(content: string | Uint8Array): Promise<string[]> {
  writeFileSync(path, content);
  const lines: string[] = [];
  for await (const { number, text, ended } of linesOf(path))
    lines.push(`${number}${ended ? '' : ' cut'} ${text.trimEnd()}`);
  return lines;
}

it('the reader skips a byte order mark and trailing empty lines', async () => {
  expect(await read('\uFEFF{}\r\n{ü}\r\n\r\n  \n\n')).toEqual(['1 {}', '2 {ü}']);
  expect(await read('{}\n\n\n{}\n')).toEqual(['1 {}', '2 ', '4 {}']);
  expect(await read('{}\n{')).toEqual(['1 {}', '2 cut {']);
});

it('the reader names a line that is not UTF-8', async () => {
  const error = read(Buffer.from('{}\n{ü}\n', 'latin1'));
  await expect(error).rejects.toMatchObject({ line: 2 });
  await expect(error).rejects.toThrowErrorMatchingInlineSnapshot(
    `[TraceError: invalid UTF-8 (the encoding may have changed when the file was copied); use the original file recorded with --trace]`,
  );
});

it('the reader returns long lines unchanged', async () => {
  const lines = fc.array(fc.string({ unit: 'grapheme', minLength: 1, maxLength: 40 }), {
    minLength: 1,
    maxLength: 9,
  });
  await fc.assert(
    fc.property(lines, fc.nat(200_000), async (texts, length) => {
      fc.pre(
        texts.every(
          (word) => !/[\r\n]/.test(word) && word.trim() !== '' && !word.startsWith('\uFEFF'),
        ),
      );
      const long = [...texts, 'é'.repeat(length + 1)];
      writeFileSync(path, `${long.join('\n')}\n`);
      const back: string[] = [];
      for await (const { text } of linesOf(path)) back.push(text);
      expect(back).toEqual(long);
    }),
    { numRuns: 30 },
  );
});

it('the reader rejects an endless line', async () => {
  await expect(
    read(Buffer.alloc(17 * 1024 * 1024, 0x61)),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[TraceError: line is too long to be a trace record; use a file recorded with --trace]`,
  );
});
