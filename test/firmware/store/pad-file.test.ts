import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadPadFile } from '../../../firmware/body/pad-memory.ts';
import { openFileStore } from '../../../firmware/store/file-store.ts';
import { scratchFolder } from '../../support/scratch.ts';

const root = scratchFolder();

async function load(make: (path: string) => unknown) {
  const folder = mkdtempSync(join(root, 'state'));
  const store = openFileStore({ folder, id: 'r1', kind: 'pad', onError: () => {} });
  make(store.path);
  const warnings: string[] = [];
  const loaded = loadPadFile(store, (text) =>
    warnings.push(text.replaceAll(folder, 'DIR').replace(/damaged-\d+/, 'damaged-TIME')),
  );
  await store.close();
  return { path: store.path, bytes: loaded && [...loaded], warnings };
}

test('a missing file is read as no record', async () => {
  expect(await load(() => {})).toMatchObject({ bytes: null, warnings: [] });
});

test.each([0, 1, 2, 3])('the byte %i is read as it is', async (byte) => {
  const loaded = await load((path) => writeFileSync(path, Uint8Array.of(byte)));
  expect(loaded).toMatchObject({ bytes: [byte], warnings: [] });
});

test.each<[string, (path: string) => unknown]>([
  ['an empty file', (path) => writeFileSync(path, '')],
  ['an unknown byte', (path) => writeFileSync(path, '0')],
  ['a block of zeros', (path) => writeFileSync(path, new Uint8Array(512))],
  ['a folder', (path) => mkdirSync(path)],
  ['a named pipe', (path) => execFileSync('mkfifo', [path])],
  ['a broken link', (path) => symlinkSync('gone', path)],
  ['a loop of links', (path) => symlinkSync(path, path)],
])('%s means that the robot may be on a pad', async (_, make) => {
  const { path, bytes, warnings } = await load(make);
  expect(bytes).toEqual([1]);
  expect([...readFileSync(path)]).toEqual([1]);
  expect(warnings).toMatchSnapshot();
});
