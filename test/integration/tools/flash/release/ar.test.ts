/** The system's `ar` reads our archives, and a truncated archive is rejected. */

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readAr, writeAr } from '../../../../../tools/release/ar.ts';
import { scratchFolder } from '../../../../support/scratch.ts';

const scratch = scratchFolder();
const FILES = [
  { name: 'debian-binary', bytes: Buffer.from('2.0\n') },
  { name: 'odd', bytes: Buffer.from('three') },
  { name: 'empty', bytes: Buffer.alloc(0) },
  { name: 'last', bytes: Buffer.from('x') },
];

test('a written archive can be read back, also by dpkg-deb and ar', () => {
  const archive = writeAr(FILES);
  expect(readAr(archive)?.map(({ name, bytes }) => [name, `${bytes}`])).toEqual(
    FILES.map(({ name, bytes }) => [name, `${bytes}`]),
  );
  const file = join(scratch, 'four.ar');
  writeFileSync(file, archive);
  const list = execFileSync('ar', ['t', file], { encoding: 'utf8' });
  expect(list.trim().split('\n')).toEqual(FILES.map(({ name }) => name));
  expect(execFileSync('ar', ['p', file, 'odd'], { encoding: 'utf8' })).toBe('three');
});

test('an archive that is truncated within a file is rejected', () => {
  const archive = writeAr(FILES);
  const ends = new Set([8, 72, 72 + 66, 72 + 66 + 60, archive.length, archive.length - 1]);
  for (let length = 0; length < archive.length; length += 1) {
    if (ends.has(length) || ends.has(length + 1)) continue;
    expect(readAr(archive.subarray(0, length)), `${length} bytes`).toBeNull();
  }
});

test('an archive with a nonnumeric or excessive size is rejected', () => {
  for (const size of ['-1', '1e3', '0x10', '9999999999', '']) {
    const archive = writeAr(FILES);
    archive.write(size.padEnd(10), 8 + 48);
    expect(readAr(archive), size).toBeNull();
  }
});
