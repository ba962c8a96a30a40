/** A release comes out of its packages as it went in, or not at all. */

import {
  appendFileSync,
  existsSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, describe, expect, test } from 'vitest';
import {
  PACKAGE_KINDS,
  packageBytes,
  packageName,
} from '../../../../../tools/release/build/packages.ts';
import { readRelease } from '../../../../../tools/release/read-release.ts';
import { type ReleaseTree, readTree } from '../../../../../tools/release/tree.ts';
import { makeRelease } from '../../../../support/fake-release.ts';
import { scratchFolder } from '../../../../support/scratch.ts';
import { refusal, watchUnpacking } from '../../../../tools/release/unpacking.ts';

const scratch = scratchFolder();
const unpacked = watchUnpacking(scratch);
const folder = join(scratch, 'release');
let tree: ReleaseTree;

async function packed(kind: 'deb' | 'tar.gz'): Promise<string> {
  const file = join(scratch, packageName(tree, kind));
  writeFileSync(file, await packageBytes(tree, kind));
  return file;
}

beforeEach(async () => {
  rmSync(folder, { recursive: true, force: true });
  makeRelease(folder);
  tree = await readTree(folder);
});

test.each(PACKAGE_KINDS)(
  'a %s unpacks to the original release, and leaves no temporary files',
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

test('a directory is read in place, and is not removed', async () => {
  {
    await using release = await readRelease(folder);
    expect(release).toMatchObject({ id: tree.id, folder });
  }
  expect(existsSync(folder)).toBe(true);
});

test.each(PACKAGE_KINDS)('a %s is reproducible', async (kind) => {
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

describe.each(PACKAGE_KINDS)('reading a %s', (kind) => {
  test.each([0.02, 0.3, 0.97])('a file truncated to %f of its size is refused', async (share) => {
    const file = await packed(kind);
    truncateSync(file, Math.floor(readFileSync(file).length * share));
    expect(await refusal(file)).toMatch(/^ConfigError: .*roost build/);
    expect(unpacked()).toEqual([]);
  });

  test('a file that was changed before packing is named', async () => {
    appendFileSync(join(folder, 'bin/roost'), 'echo mine\n');
    expect(await refusal(await packed(kind))).toMatch(/^ConfigError: .*bin\/roost/);
    expect(unpacked()).toEqual([]);
  });
});

test('a flipped bit in a package is detected', async () => {
  for (const kind of PACKAGE_KINDS) {
    const whole = await packageBytes(tree, kind);
    for (let at = 300; at < whole.length; at += Math.ceil(whole.length / 40)) {
      const bytes = Buffer.from(whole);
      bytes[at]! ^= 0x10;
      const file = join(scratch, `turned.${kind}`);
      writeFileSync(file, bytes);
      const said = await refusal(file);
      // A flip is harmless in a .deb's control part, or if it decompresses to the same bytes.
      if (!said.startsWith('was taken')) expect(said, `${kind} at ${at}`).toMatch(/^ConfigError: /);
      else if (kind !== 'deb') expect(gunzipSync(bytes).equals(gunzipSync(whole))).toBe(true);
    }
  }
});
