/** The messages for an invalid release. Packing and unpacking are integration tests. */

import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create } from 'tar';
import { beforeEach, describe, expect, test } from 'vitest';
import { writeSums } from '../../support/fake-release.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { refusal, watchUnpacking } from './unpacking.ts';

const scratch = scratchFolder();
const unpacked = watchUnpacking(scratch);
const folder = join(scratch, 'release');

beforeEach(() => {
  rmSync(folder, { recursive: true, force: true });
  for (const name of ['bin', 'lib']) mkdirSync(join(folder, name), { recursive: true });
  mkdirSync(join(folder, 'guard'));
  for (const path of ['bin/roost', 'guard/slots', 'lib/check', 'lib/big.bin'])
    writeFileSync(join(folder, path), path);
  writeSums(folder);
});

describe('a directory is refused with', () => {
  test.each<[string, () => void]>([
    ['no checksum list', () => rmSync(join(folder, 'SHA256SUMS'))],
    ['an invalid checksum list', () => writeFileSync(join(folder, 'SHA256SUMS'), 'hello\n')],
    ['an empty list', () => writeFileSync(join(folder, 'SHA256SUMS'), '')],
    ['a missing file', () => rmSync(join(folder, 'lib/check'))],
    ['an unlisted file', () => writeFileSync(join(folder, 'lib/more'), '')],
    ['an unlisted link', () => symlinkSync('/etc/passwd', join(folder, 'lib/link'))],
    [
      'a link in place of a file',
      () => {
        rmSync(join(folder, 'lib/check'));
        symlinkSync('big.bin', join(folder, 'lib/check'));
      },
    ],
    ['a file that was changed', () => appendFileSync(join(folder, 'lib/big.bin'), '!')],
  ])('%s', async (_, spoil) => {
    spoil();
    expect(normalize(await refusal(folder))).toMatchSnapshot();
  });

  test('an unsafe path in its checksum list', async () => {
    const sums = readFileSync(join(folder, 'SHA256SUMS'), 'utf8');
    for (const path of [
      '../secret',
      'lib/../../secret',
      '/etc/passwd',
      'lib//x',
      './x',
      'a b',
      'lib/\u001b[2J',
    ]) {
      writeFileSync(join(folder, 'SHA256SUMS'), `${'0'.repeat(64)}  ${path}\n${sums}`);
      expect(normalize(await refusal(folder))).toMatchInlineSnapshot(
        `"ConfigError: <scratch>/release: SHA256SUMS is not a valid checksum list; copy the package again, or rebuild it with roost build"`,
      );
    }
  });
});

test('a tarball with entries that no release has is refused, and nothing of them is written', async () => {
  const malformed = join(scratch, 'wrong');
  mkdirSync(join(malformed, 'r'), { recursive: true });
  symlinkSync('/etc', join(malformed, 'r/etc'));
  const file = join(scratch, 'wrong.tar.gz');
  await create({ cwd: malformed, file, gzip: true }, ['r']);
  expect(normalize(await refusal(file))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/wrong.tar.gz: the package contains the unexpected entry "r/etc"; copy the package again, or rebuild it with roost build"`,
  );
  writeFileSync(join(malformed, 'escaped'), 'x');
  await create({ cwd: join(malformed, 'r'), file, gzip: true, preservePaths: true, prefix: 'r' }, [
    '../escaped',
  ]);
  expect(await refusal(file)).toMatch(/ConfigError/);
  expect(existsSync(join(tmpdir(), 'escaped'))).toBe(false);
  expect(unpacked()).toEqual([]);
});

test('a file that is not a package is refused with the reason', async () => {
  const text = join(scratch, 'notes.txt');
  writeFileSync(text, 'hello');
  expect(normalize(await refusal(text))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/notes.txt: not a .deb or .tar.gz file; specify a package created by roost build"`,
  );
  expect(normalize(await refusal(join(scratch, 'none.deb')))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/none.deb: file not found; specify a package created by roost build"`,
  );
  writeFileSync(join(scratch, 'other.deb'), '!<arch>\n');
  expect(normalize(await refusal(join(scratch, 'other.deb')))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/other.deb: this Debian package is truncated or was not created by roost build; copy the package again, or rebuild it with roost build"`,
  );
});
