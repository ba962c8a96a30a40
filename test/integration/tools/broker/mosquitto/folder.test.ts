// The folder of a broker: what is in it, what is added when the command is run again, and what is told.

import { spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { appendFileSync, cpSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { passwordLine } from '../../../../../tools/broker/mosquitto/passwords.ts';
import { normalize } from '../../../../support/messages.ts';
import { mosquittoPasswd, stage } from '../../../../tools/broker/mosquitto/stage.ts';

const { path, read, inBroker, refusal, section, setUp } = stage();

const THREE_ROBOTS =
  '[{ id: r1, board: virtual }, { id: r2, board: virtual }, { id: r9, board: virtual }]';

describe('the folder', () => {
  test('has secrets for their owner alone', () => {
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
    expect([passwords.length, new Set(passwords).size]).toEqual([8, 8]);
    for (const password of passwords) {
      expect(password).toMatch(/^[\w-]{32}\n$/);
      expect(inBroker('roost.passwd')).not.toContain(password.trim());
    }
  });

  test('has a certificate for the names of the broker, from the authority', () => {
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

  test('lets in robots on other boards where the broker has a name for them, and nobody else', () => {
    const hosts = ['localhost', '127.0.0.1', '::1'];
    setUp({ hosts });
    expect(inBroker('mosquitto.conf')).toContain('\nlistener 8883 127.0.0.1\n');
    expect(setUp({ hosts }).notes).toEqual([]);
    expect(setUp({ hosts: ['hub.local', ...hosts] }).notes).toMatchInlineSnapshot(`
      [
        "broker/server.crt is not valid for hub.local; to generate a new certificate, delete server.crt and server.key and repeat this command",
        "broker/mosquitto.conf accepts only local connections, but members connect to hub.local; remove the address from its listener line",
      ]
    `);
    rmSync(path('broker/mosquitto.conf'));
    setUp({ hosts: ['hub.local', ...hosts] });
    expect(inBroker('mosquitto.conf')).toContain('\nlistener 8883\n');
  });

  test('stays as it is when nothing is missing', () => {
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

  test('gets a user for a robot more, and what was written by hand stays', () => {
    setUp();
    appendFileSync(path('broker/roost.acl'), '\nuser colleague\ntopic read roost/#\n');
    appendFileSync(path('broker/roost.passwd'), passwordLine('colleague', 'x')); // without a line end
    appendFileSync(path('broker/mosquitto.conf'), 'sys_interval 60\n');
    const [acl, passwd] = ['roost.acl', 'roost.passwd'].map(inBroker);
    expect(setUp({ robots: THREE_ROBOTS })).toMatchInlineSnapshot(`
      {
        "notes": [
          "these broker users are not in the swarm file but can still connect: colleague; to remove one, run: mosquitto_passwd -D broker/roost.passwd NAME",
        ],
        "users": [
          "r9",
        ],
        "written": [
          "broker/passwords/r9.password",
          "broker/roost.passwd",
          "broker/roost.acl",
        ],
      }
    `);
    expect(inBroker('roost.acl').startsWith(acl!)).toBe(true);
    expect(inBroker('roost.passwd').startsWith(`${passwd}\nr9:$7$`)).toBe(true);
    expect(section('r9')).toContain('\ntopic write roost/orchard/robots/r9/state\n');
    expect(inBroker('mosquitto.conf')).toContain('sys_interval 60');
  });

  test('has rights that are told when they are others, and written anew where they were taken out', () => {
    setUp();
    const before = inBroker('roost.acl');
    const right = 'topic read roost/orchard/robots/r2/cmd/+\n';
    writeFileSync(path('broker/roost.acl'), before.replace(right, 'topic read roost/#\n'));
    expect(setUp().notes).toMatchInlineSnapshot(`
      [
        "the permissions of r2 in broker/roost.acl differ from what the swarm file requires; unless this is intentional, delete those sections and repeat this command",
      ]
    `);
    const r2 = /# robot r2\nuser r2\n(topic .*\n)+\n?/;
    writeFileSync(path('broker/roost.acl'), before.replace(r2, ''));
    expect(setUp()).toEqual({ written: ['broker/roost.acl'], users: [], notes: [] });
    expect(inBroker('roost.acl').match(r2)![0].trimEnd()).toBe(before.match(r2)![0].trimEnd());
  });

  test('gives a new password to a user who was taken out', () => {
    setUp();
    const old = inBroker('roost.passwd');
    rmSync(path('broker/passwords/r1.password'));
    expect(setUp().notes).toMatchInlineSnapshot(`
      [
        "the password file for r1 (broker/passwords/r1.password) was not found, which is fine if you moved it; if it is lost, run mosquitto_passwd -D broker/roost.passwd r1 and repeat this command to generate a new password",
      ]
    `);
    mosquittoPasswd('-D', path('broker/roost.passwd'), 'r1');
    expect(setUp().users).toEqual(['r1']);
    const lineOf = (text: string) => text.split('\n').find((line) => line.startsWith('r1:'));
    expect(lineOf(inBroker('roost.passwd'))).not.toBe(lineOf(old));
    expect(read('broker/passwords/r1.password')).toMatch(/^[\w-]{32}\n$/);
  });

  test('does without the key of the authority until a certificate is renewed', () => {
    setUp();
    const nowMs = Date.now() + 800 * 24 * 3600 * 1000;
    expect(
      normalize(setUp({ nowMs }).notes[0], { date: /\d{4}-\d\d-\d\d/g }),
    ).toMatchInlineSnapshot(
      `"broker/server.crt is only valid until <date>; to generate a new certificate, delete server.crt and server.key and repeat this command"`,
    );
    rmSync(path('broker/ca.key'));
    expect(setUp().notes).toEqual([]);
    const hosts = ['new.local', '10.0.0.7'];
    expect(setUp({ hosts }).notes).toMatchInlineSnapshot(`
      [
        "broker/server.crt is not valid for new.local, 10.0.0.7; to generate a new certificate, delete server.crt and server.key and repeat this command",
      ]
    `);
    rmSync(path('broker/server.key'));
    expect(refusal(() => setUp())).toMatchInlineSnapshot(
      `"broker/server.crt exists, but broker/server.key is missing; delete the remaining file and repeat this command to generate both"`,
    );
    rmSync(path('broker/server.crt'));
    expect(refusal(() => setUp())).toMatchInlineSnapshot(
      `"broker/ca.crt exists, but broker/ca.key is missing; restore the missing file"`,
    );
    rmSync(path('broker/ca.crt'));
    expect(setUp({ hosts }).written).toEqual([
      'broker/ca.crt',
      'broker/ca.key',
      'broker/server.crt',
      'broker/server.key',
    ]);
    expect(new X509Certificate(inBroker('server.crt')).checkHost('new.local')).toBe('new.local');
    cpSync(path('broker/server.crt'), path('broker/ca.crt'));
    expect(setUp({ hosts }).notes).toMatchInlineSnapshot(`
      [
        "broker/server.crt was not signed by the CA in broker/ca.crt; to generate a new certificate, delete server.crt and server.key and repeat this command",
      ]
    `);
  });
});

test('the README leads to files that Mosquitto takes', () => {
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
