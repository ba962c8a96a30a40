import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  checkHost,
  checkUser,
  countryOf,
  readSshKeys,
  wifiOf,
} from '../../../../tools/flash/sd/settings.ts';
import { normalize, thrownBy } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { SSH_KEY } from './fake-card.ts';

const scratch = scratchFolder();

describe('the Wi-Fi', () => {
  // The vectors of IEEE 802.11i, annex H.4.3.
  test.each([
    ['IEEE', 'password', 'f42c6fc52df0ebef9ebb4b90b38a5f902e83fe1b135a70e23aed762e9710a12e'],
    [
      'ThisIsASSID',
      'ThisIsAPassword',
      '0dc0d6eb90555ed6419756b9a15ec3e3209b63df707dd508d14581f8982721af',
    ],
    [
      'Z'.repeat(32),
      'a'.repeat(32),
      'becb93866bb8c3832cb777c2f559807c8c59afcb6eae734885001300a981cc62',
    ],
  ])('%s: the key is derived from the SSID and the password', (ssid, password, key) => {
    expect(wifiOf(ssid, password, 'de')).toEqual({ ssid, key, country: 'DE' });
  });

  test('a derived key is taken as it is, and no password means an open network', () => {
    expect(wifiOf('barn', 'AB'.repeat(32), 'DE').key).toBe('ab'.repeat(32));
    expect(wifiOf('barn', '', 'DE').key).toBeNull();
  });

  test.each([
    ['', 'correct horse'],
    ['x'.repeat(33), 'correct horse'],
    ['ä'.repeat(17), 'correct horse'],
    ['a\nb', 'correct horse'],
    ['barn', 'short'],
    ['barn', 'x'.repeat(64)],
    ['barn', 'naïve horses'],
  ])('%j with password %j is refused', (ssid, password) => {
    expect(() => wifiOf(ssid, password, 'DE')).toThrowErrorMatchingSnapshot();
  });

  test('an error does not repeat the password', () => {
    expect(() => wifiOf('barn', 'geheim', 'DE')).toThrow(expect.not.stringContaining('geheim'));
  });

  test('the country must be an ISO 3166 code', () => {
    expect(countryOf('gb')).toBe('GB');
    for (const invalid of ['UK', 'XX', 'ZZ', 'DEU', 'Germany', '', '49', "D'"])
      expect(() => countryOf(invalid), invalid).toThrowErrorMatchingSnapshot();
  });
});

describe('host and user', () => {
  test('must be valid Linux names', () => {
    expect(checkHost('r3')).toBe('r3');
    expect(checkUser('pi')).toBe('pi');
    for (const invalid of ['-a', 'a-', 'a b', 'a.b', '', 'x'.repeat(64), '$(reboot)'])
      expect(() => checkHost(invalid), invalid).toThrowErrorMatchingSnapshot();
    for (const invalid of ['Pi', '3pi', 'a b', '', 'x'.repeat(33), "a'b"])
      expect(() => checkUser(invalid), invalid).toThrowErrorMatchingSnapshot();
    for (const taken of ['root', 'roost'])
      expect(() => checkUser(taken)).toThrowErrorMatchingSnapshot();
  });
});

describe('the SSH key', () => {
  const file = (name: string, text: string) => {
    const path = join(scratch, name);
    writeFileSync(path, text);
    return path;
  };

  test('is read from a file, one or several', () => {
    const second = `ecdsa-sha2-nistp256 ${'B'.repeat(80)}==`;
    const path = file('two.pub', `# mine\n${SSH_KEY}\r\n\n${second}\n`);
    expect(readSshKeys(path)).toEqual([SSH_KEY, second]);
  });

  test("defaults to the user's key", () => {
    mkdirSync(join(scratch, '.ssh'));
    expect(normalize(thrownBy(() => readSshKeys(null, scratch)))).toMatchInlineSnapshot(
      `"ConfigError: --ssh-key: no SSH public key found in ~/.ssh; create one with ssh-keygen -t ed25519, or specify a key file with --ssh-key"`,
    );
    writeFileSync(join(scratch, '.ssh', 'id_rsa.pub'), `ssh-rsa ${'C'.repeat(300)}= me\n`);
    expect(readSshKeys(null, scratch)[0]).toMatch(/^ssh-rsa/);
    writeFileSync(join(scratch, '.ssh', 'id_ed25519.pub'), `${SSH_KEY}\n`);
    expect(readSshKeys(null, scratch)).toEqual([SSH_KEY]);
  });

  test.each([
    ['private', '-----BEGIN OPENSSH PRIVATE KEY-----\nb3Blbn\n'],
    ['empty', '\n'],
    ['other', 'hello there\n'],
    ['option', `command="reboot" ${SSH_KEY}\n`],
  ])('is refused if the file is invalid: %s', (name, text) => {
    expect(normalize(thrownBy(() => readSshKeys(file(name, text))))).toMatchSnapshot();
  });

  test('is refused if the file is missing or a folder', () => {
    expect(
      normalize(thrownBy(() => readSshKeys(join(scratch, 'nowhere.pub')))),
    ).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/nowhere.pub: file not found; specify a public key with --ssh-key"`,
    );
    expect(normalize(thrownBy(() => readSshKeys(scratch)))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>: expected a file, but found a directory; pass a public key file to --ssh-key"`,
    );
  });
});
