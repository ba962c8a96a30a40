import { chmodSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { loadKey, newKeyText, writeNewKey } from '../../../firmware/settings/key.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const path = join(folder, 'swarm.key');
const KEY = Uint8Array.from({ length: 32 }, (_, index) => index * 7);
const HEX = Buffer.from(KEY).toString('hex');

function keyFile(content: string | Uint8Array, mode = 0o600): { key: { file: string } } {
  writeFileSync(path, content);
  chmodSync(path, mode);
  return { key: { file: path } };
}

function complaint(load: () => unknown): string {
  try {
    load();
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    return `\n${(error as Error).message.replaceAll(`${folder}/`, '')}\n`;
  }
  return 'nothing';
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
    expect(complaint(() => loadKey(keyFile(HEX, mode)))).toMatchSnapshot();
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
    expect(complaint(() => loadKey({ key }))).toMatchInlineSnapshot(`
      "
      none.key: key not found; copy it from another member, or for a new swarm run: roost keygen none.key
      "
    `);
  });

  test('a directory is an error', () => {
    const file = join(folder, 'folder.key');
    mkdirSync(file, { mode: 0o700 });
    expect(complaint(() => loadKey({ key: { file } }))).toMatchInlineSnapshot(`
      "
      folder.key: expected a file, but found a directory; set key.file to the path of the key file
      "
    `);
  });

  test('an empty file is an error', () => {
    expect(complaint(() => loadKey(keyFile('')))).toMatchInlineSnapshot(`
      "
      swarm.key: the file is empty; copy the file from another member again, or for a new swarm delete it and run: roost keygen swarm.key
      "
    `);
  });

  test('too short, too long, or cut in half', () => {
    expect(complaint(() => loadKey(keyFile(`${HEX.slice(2)}\n`)))).toMatchInlineSnapshot(`
      "
      swarm.key: not a valid key (63 bytes, expected 64 hex digits); copy the file from another member again, or for a new swarm delete it and run: roost keygen swarm.key
      "
    `);
    const invalid = [`${HEX}00`, KEY.slice(1), Buffer.concat([KEY, KEY]), HEX.slice(32)];
    for (const content of invalid) {
      expect(complaint(() => loadKey(keyFile(content)))).toMatchSnapshot();
    }
  });

  test('a key of identical bytes, as from an erased card, is rejected', () => {
    expect(complaint(() => loadKey(keyFile(new Uint8Array(32))))).toMatchInlineSnapshot(`
      "
      swarm.key: invalid key: all of its bytes are the same; generate a key with roost keygen
      "
    `);
    expect(complaint(() => loadKey(keyFile('f'.repeat(64))))).toMatchInlineSnapshot(`
      "
      swarm.key: invalid key: all of its bytes are the same; generate a key with roost keygen
      "
    `);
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

  test('a missing or invalid key is an error that does not show the value', () => {
    expect(complaint(() => loadKey(config, {}))).toMatchInlineSnapshot(`
      "
      environment variable ROOST_KEY: no key is set; set it to the swarm key, or for a new swarm run: export ROOST_KEY=$(roost keygen -)
      "
    `);
    expect(complaint(() => loadKey(config, { ROOST_KEY: 'hunter2' }))).toMatchInlineSnapshot(`
      "
      environment variable ROOST_KEY: not a valid key (7 characters); use 32 bytes in base64 or as 64 hex digits, which is what "roost keygen -" prints
      "
    `);
    expect(complaint(() => loadKey(config, { ROOST_KEY: HEX.slice(1) }))).toMatchInlineSnapshot(`
      "
      environment variable ROOST_KEY: not a valid key (63 characters); use 32 bytes in base64 or as 64 hex digits, which is what "roost keygen -" prints
      "
    `);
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
