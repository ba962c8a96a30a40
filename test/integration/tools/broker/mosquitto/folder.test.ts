// The files that the broker setup creates with openssl, and what a second run adds.

import { spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { cpSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { mosquittoPasswd, stage } from '../../../../tools/broker/mosquitto/stage.ts';

const { path, read, inBroker, refusal, setUp } = stage();

describe('the broker setup', () => {
  test('makes secrets readable only by their owner', () => {
    setUp();
    const modes = readdirSync(path('broker'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }): [string, number] => [
        name,
        statSync(join(parentPath, name)).mode & 0o777,
      ]);
    const open = modes.filter(([, mode]) => (mode & 0o077) !== 0).map(([name]) => name);
    const expected = ['README.txt', 'ca.crt', 'mosquitto.conf', 'server.crt'];
    expect(open.sort()).toEqual(expected);
    const names = readdirSync(path('broker/passwords'));
    const passwords = names.map((name) => read('broker/passwords', name));
    expect([passwords.length, new Set(passwords).size]).toEqual([9, 9]);
    for (const password of passwords) {
      expect(password).toMatch(/^[\w-]{32}\n$/);
      expect(inBroker('roost.passwd')).not.toContain(password.trim());
    }
  });

  test("creates a certificate for the broker's hosts, signed by the CA", () => {
    setUp({ hosts: ['hub.local', '127.0.0.1', '::1'] });
    const [ca, server] = ['ca.crt', 'server.crt'].map((name) => {
      return new X509Certificate(inBroker(name));
    });
    expect([ca!.ca, server!.ca, server!.verify(ca!.publicKey)]).toEqual([true, false, true]);
    expect(server!.checkHost('hub.local')).toBe('hub.local');
    for (const address of ['127.0.0.1', '::1']) expect(server!.checkIP(address)).toBe(address);
    expect(server!.checkHost('other.local')).toBeUndefined();
    const files = ['-CAfile', path('broker/ca.crt'), path('broker/server.crt')];
    const verify = ['verify', '-x509_strict', '-purpose', 'sslserver', ...files];
    expect(spawnSync('openssl', verify).status).toBe(0);
  });

  test('changes nothing if no file is missing', () => {
    setUp();
    const texts = () =>
      readdirSync(path('broker'), { recursive: true, encoding: 'utf8' })
        .filter((name) => statSync(path('broker', name)).isFile())
        .sort()
        .map((name) => [name, inBroker(name)]);
    const before = texts();
    expect(setUp()).toEqual({ written: [], users: [], notes: [] });
    expect(texts()).toEqual(before);
  });

  test('generates a new password for a user who was removed', () => {
    setUp();
    const old = inBroker('roost.passwd');
    rmSync(path('broker/passwords/r1.password'));
    expect(setUp().notes).toEqual([expect.stringContaining('passwords/r1.password')]);
    mosquittoPasswd('-D', path('broker/roost.passwd'), 'r1');
    expect(setUp().users).toEqual(['r1']);
    const lineOf = (text: string) => text.split('\n').find((line) => line.startsWith('r1:'));
    expect(lineOf(inBroker('roost.passwd'))).not.toBe(lineOf(old));
    expect(read('broker/passwords/r1.password')).toMatch(/^[\w-]{32}\n$/);
  });

  test("needs the CA's key only to renew the certificate", () => {
    setUp();
    const nowMs = Date.now() + 3630 * 24 * 3600 * 1000;
    const lastDay = new X509Certificate(inBroker('server.crt')).validToDate
      .toISOString()
      .slice(0, 10);
    expect(setUp({ nowMs }).notes).toEqual([expect.stringContaining(lastDay)]);
    rmSync(path('broker/ca.key'));
    expect(setUp().notes).toEqual([]);
    const hosts = ['new.local', '10.0.0.7'];
    expect(setUp({ hosts }).notes).toEqual([expect.stringContaining('new.local, 10.0.0.7')]);
    rmSync(path('broker/server.key'));
    expect(refusal(() => setUp())).toContain('broker/server.key');
    rmSync(path('broker/server.crt'));
    expect(refusal(() => setUp())).toContain('broker/ca.key');
    rmSync(path('broker/ca.crt'));
    expect(setUp({ hosts }).written).toEqual([
      'broker/ca.crt',
      'broker/ca.key',
      'broker/server.crt',
      'broker/server.key',
    ]);
    expect(new X509Certificate(inBroker('server.crt')).checkHost('new.local')).toBe('new.local');
    cpSync(path('broker/server.crt'), path('broker/ca.crt'));
    expect(setUp({ hosts }).notes).toEqual([
      expect.stringMatching(/broker\/server\.crt.*broker\/ca\.crt/),
    ]);
  });
});

test("the README's install command rewrites every path in the configuration", () => {
  setUp();
  const script = inBroker('README.txt')
    .match(/sed -e .*\n/)?.[0]
    .replace(/\|\s*$/, '');
  const installed = spawnSync('sh', ['-c', script!], {
    cwd: path('broker'),
    encoding: 'utf8',
  }).stdout;
  const paths = [...installed.matchAll(/^\w+ (\/\S+)/gm)].map(([, found]) => found);
  expect(paths).toEqual([
    '/etc/mosquitto/roost/ca.crt',
    '/etc/mosquitto/roost/server.crt',
    '/etc/mosquitto/roost/server.key',
    '/etc/mosquitto/roost/roost.passwd',
    '/etc/mosquitto/roost/roost.acl',
    '/var/lib/mosquitto/',
  ]);
});
