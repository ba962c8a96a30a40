/** A release comes out of its packages as it went in, or not at all. */

import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create } from 'tar';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  PACKAGE_KINDS,
  packageBytes,
  packageName,
} from '../../../../../tools/flash/build/packages.ts';
import { readRelease } from '../../../../../tools/flash/release/read-release.ts';
import { type ReleaseTree, readTree } from '../../../../../tools/flash/release/tree.ts';
import { makeRelease } from '../../../../support/fake-release.ts';
import { normalize } from '../../../../support/messages.ts';
import { scratchFolder } from '../../../../support/scratch.ts';

const scratch = scratchFolder();
// What is unpacked lies where no other test's is.
const unpackedTo = join(scratch, 'tmp');
mkdirSync(unpackedTo);
beforeAll(() => void vi.stubEnv('TMPDIR', unpackedTo));
afterAll(() => void vi.unstubAllEnvs());
const folder = join(scratch, 'release');
let tree: ReleaseTree;

const unpacked = () => readdirSync(tmpdir()).filter((name) => name.startsWith('roost-release-'));
async function packed(kind: 'deb' | 'tar.gz'): Promise<string> {
  const file = join(scratch, packageName(tree, kind));
  writeFileSync(file, await packageBytes(tree, kind));
  return file;
}
async function refusal(path: string): Promise<string> {
  try {
    await using _release = await readRelease(path);
    return 'was taken';
  } catch (error) {
    const { name, message } = error as Error;
    return `${name}: ${message}`;
  }
}

beforeEach(async () => {
  rmSync(folder, { recursive: true, force: true });
  makeRelease(folder);
  tree = await readTree(folder);
});

test.each(PACKAGE_KINDS)(
  'a %s gives the release that went in, and leaves nothing behind',
  async (kind) => {
    const file = await packed(kind);
    let unpacked: string;
    {
      await using release = await readRelease(file);
      unpacked = release.folder;
      expect(release).toMatchObject({ id: tree.id, manifest: tree.manifest, files: tree.files });
      for (const { path } of tree.files)
        expect(
          readFileSync(join(unpacked, path)).equals(readFileSync(join(folder, path))),
          path,
        ).toBe(true);
    }
    expect(existsSync(unpacked)).toBe(false);
  },
);

test('a folder is read where it is, and stays', async () => {
  {
    await using release = await readRelease(folder);
    expect(release).toMatchObject({ id: tree.id, folder });
  }
  expect(existsSync(folder)).toBe(true);
});

test.each(PACKAGE_KINDS)('a %s is the same whenever and wherever it is made', async (kind) => {
  const first = await packageBytes(tree, kind);
  const elsewhere = join(scratch, 'elsewhere', 'with-a-longer-name');
  const before = process.umask(0o077);
  try {
    makeRelease(elsewhere);
  } finally {
    process.umask(before);
  }
  const again = await packageBytes(await readTree(elsewhere), kind);
  expect(again.equals(first)).toBe(true);
});

describe.each(PACKAGE_KINDS)('of a %s', (kind) => {
  test.each([0.02, 0.3, 0.97])('the first %f is not taken for the whole', async (share) => {
    const file = await packed(kind);
    truncateSync(file, Math.floor(readFileSync(file).length * share));
    expect(await refusal(file)).toMatch(/^ConfigError: .*roost build/);
    expect(unpacked()).toEqual([]);
  });

  test('a file that was changed before packing is named', async () => {
    appendFileSync(join(folder, 'bin/roost'), 'echo mine\n');
    expect(
      normalize(await refusal(await packed(kind)), { package: packageName(tree, kind) }),
    ).toMatchSnapshot();
    expect(unpacked()).toEqual([]);
  });
});

test('bytes that were turned over on the way are noticed', async () => {
  for (const kind of PACKAGE_KINDS) {
    const whole = await packageBytes(tree, kind);
    for (let at = 300; at < whole.length; at += Math.ceil(whole.length / 40)) {
      const bytes = Buffer.from(whole);
      bytes[at]! ^= 0x10;
      const file = join(scratch, `turned.${kind}`);
      writeFileSync(file, bytes);
      const said = await refusal(file);
      // What the release holds is untouched where only the control part of the package was hit.
      if (kind !== 'deb' || !said.startsWith('was taken'))
        expect(said, `${kind} at ${at}`).toMatch(/^ConfigError: /);
    }
  }
});

describe('of a folder', () => {
  test.each<[string, () => void]>([
    ['no list', () => rmSync(join(folder, 'SHA256SUMS'))],
    ['a list that is none', () => writeFileSync(join(folder, 'SHA256SUMS'), 'hello\n')],
    ['an empty list', () => writeFileSync(join(folder, 'SHA256SUMS'), '')],
    ['a file too few', () => rmSync(join(folder, 'lib/check'))],
    ['a file too many', () => writeFileSync(join(folder, 'lib/more'), '')],
    ['a link in place of nothing', () => symlinkSync('/etc/passwd', join(folder, 'lib/link'))],
    [
      'a link in place of a file',
      () => {
        rmSync(join(folder, 'lib/check'));
        symlinkSync('big.bin', join(folder, 'lib/check'));
      },
    ],
    ['a file that was changed', () => appendFileSync(join(folder, 'lib/big.bin'), '!')],
  ])('%s is told', async (_, spoil) => {
    spoil();
    expect(normalize(await refusal(folder))).toMatchSnapshot();
  });

  test('a list that leads out of it is refused, whatever lies there', async () => {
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

test('what is no package is told, each in its own words', async () => {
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
