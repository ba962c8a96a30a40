import { chmodSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadKey, newKeyText, writeNewKey } from '../../../firmware/settings/key.ts';
import { complaints } from './complaint.ts';

const { refusal, folder } = complaints();
const path = join(folder, 'swarm.key');
const KEY = Uint8Array.from({ length: 32 }, (_, index) => index * 7);
const HEX = Buffer.from(KEY).toString('hex');

function keyFile(content: string | Uint8Array, mode = 0o600): { key: { file: string } } {
  writeFileSync(path, content);
  chmodSync(path, mode);
  return { key: { file: path } };
}

describe('a key in a file', () => {
  test.each<[string, string | Uint8Array]>([
    ['hex with a line end', `${HEX}\n`],
    ['hex without one', HEX],
    ['capitals and a Windows line end', `${HEX.toUpperCase()}\r\n`],
    ['base64', `${Buffer.from(KEY).toString('base64')}\n`],
    ['plain bytes', KEY],
  ])('%s', (_what, content) => {
    const key = loadKey(keyFile(content));
    expect(key).toEqual(KEY);
    expect(key.constructor).toBe(Uint8Array);
  });

  test('raw bytes that start and end with whitespace are not trimmed', () => {
    const bytes = Uint8Array.from(KEY);
    bytes[0] = 0x20;
    bytes[31] = 0x0a;
    expect(loadKey(keyFile(bytes))).toEqual(bytes);
  });

  test.each([0o640, 0o604, 0o644, 0o666, 0o620, 0o601])('mode %o is refused', (mode) => {
    expect(refusal(() => loadKey(keyFile(HEX, mode)))).toMatchSnapshot();
  });

  test('mode 0400 is accepted, and the mode of a symlink is ignored', () => {
    const link = join(folder, 'link');
    keyFile(HEX, 0o400);
    symlinkSync(path, link);
    expect(loadKey({ key: { file: link } })).toEqual(KEY);
    chmodSync(path, 0o600);
  });

  test('a missing file is an error', () => {
    const key = { file: join(folder, 'none.key') };
    expect(refusal(() => loadKey({ key }))).toMatchInlineSnapshot(
      `"none.key: key not found; copy it from another member, or for a new swarm run: roost keygen none.key"`,
    );
  });

  test('a directory is an error', () => {
    const file = join(folder, 'folder.key');
    mkdirSync(file, { mode: 0o700 });
    expect(refusal(() => loadKey({ key: { file } }))).toMatchInlineSnapshot(
      `"folder.key: expected a file, but found a directory; set key.file to the path of the key file"`,
    );
  });

  test.each<[string, string | Uint8Array]>([
    ['nothing', ''],
    ['two digits too few', `${HEX.slice(2)}\n`],
    ['two digits too many', `${HEX}00`],
    ['a byte too few', KEY.slice(1)],
    ['the key twice', Buffer.concat([KEY, KEY])],
    ['half of the digits', HEX.slice(32)],
    ['only zeros, as from an erased card', new Uint8Array(32)],
    ['only ones', 'f'.repeat(64)],
  ])('that has %s is refused', (_, content) => {
    expect(refusal(() => loadKey(keyFile(content)))).toMatchSnapshot();
  });
});

describe('a key in the environment', () => {
  const config = { key: { env: 'ROOST_KEY' } };

  test.each([
    ['hex', HEX],
    ['base64', Buffer.from(KEY).toString('base64')],
    ['base64 for URLs', Buffer.from(KEY).toString('base64url')],
    ['with spaces around', ` ${HEX}\n`],
  ])('%s', (_what, text) => {
    expect(loadKey(config, { ROOST_KEY: text })).toEqual(KEY);
  });

  test.each<[string, string | undefined]>([
    ['missing', undefined],
    ['a password', 'hunter2'],
    ['truncated', HEX.slice(1)],
  ])('the error about one that is %s does not show the value', (_, text) => {
    expect(refusal(() => loadKey(config, { ROOST_KEY: text }))).toMatchSnapshot();
  });
});

describe('a new key', () => {
  test('is 64 hex digits, and differs each time', () => {
    const [one, two] = [newKeyText(), newKeyText()];
    expect(one).toMatch(/^[0-9a-f]{64}\n$/);
    expect(one).not.toBe(two);
  });

  test('is readable only by its owner regardless of the umask, and can be loaded', () => {
    const file = join(folder, 'new.key');
    const umask = process.umask(0);
    try {
      writeNewKey(file);
    } finally {
      process.umask(umask);
    }
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(loadKey({ key: { file } })).toHaveLength(32);
  });

  test('never overwrites an existing key', () => {
    const before = HEX;
    keyFile(before);
    expect(() => writeNewKey(path)).toThrow(expect.objectContaining({ code: 'EEXIST' }));
    expect(readFileSync(path, 'utf8')).toBe(before);
  });
});
