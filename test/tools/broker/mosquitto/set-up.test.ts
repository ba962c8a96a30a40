/** What the broker setup reports and adds when it runs again. */

import { appendFileSync, cpSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import { passwordLine } from '../../../../tools/broker/mosquitto/passwords.ts';
import { stage } from './stage.ts';

const { path, inBroker, addCertificates, refusal, section, setUp } = stage();

beforeEach(addCertificates);

const THREE_ROBOTS =
  '[{ id: r1, board: virtual }, { id: r2, board: virtual }, { id: r9, board: virtual }]';

test('listens on all addresses only if the broker has a remote host name', () => {
  const hosts = ['localhost', '127.0.0.1', '::1'];
  setUp({ hosts });
  expect(inBroker('mosquitto.conf')).toContain('\nlistener 8883 127.0.0.1\n');
  expect(setUp({ hosts }).notes).toEqual([]);
  expect(setUp({ hosts: ['other.local', ...hosts] }).notes).toMatchInlineSnapshot(`
      [
        "broker/server.crt is not valid for other.local; to generate a new certificate, delete server.crt and server.key and repeat this command",
        "broker/mosquitto.conf accepts only local connections, but members connect to other.local; remove the address from its listener line",
      ]
    `);
  rmSync(path('broker/mosquitto.conf'));
  setUp({ hosts: ['other.local', ...hosts] });
  expect(inBroker('mosquitto.conf')).toContain('\nlistener 8883\n');
});

test('adds a user for a new robot, and keeps manual changes', () => {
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

test('warns about changed permissions, and restores deleted ones', () => {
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

test('explains how to replace a lost password file', () => {
  setUp();
  rmSync(path('broker/passwords/r1.password'));
  expect(setUp().notes).toMatchInlineSnapshot(`
      [
        "the password file for r1 (broker/passwords/r1.password) was not found, which is fine if you moved it; if it is lost, run mosquitto_passwd -D broker/roost.passwd r1 and repeat this command to generate a new password",
      ]
    `);
});

test('warns about a certificate that expires soon, or that another CA has signed', () => {
  expect(setUp({ nowMs: Date.UTC(2130, 0) }).notes).toMatchInlineSnapshot(`
    [
      "broker/server.crt is only valid until 2126-12-02; to generate a new certificate, delete server.crt and server.key and repeat this command",
    ]
  `);
  cpSync(path('broker/server.crt'), path('broker/ca.crt'));
  expect(setUp().notes).toMatchInlineSnapshot(`
    [
      "broker/server.crt was not signed by the CA in broker/ca.crt; to generate a new certificate, delete server.crt and server.key and repeat this command",
    ]
  `);
});

test('refuses a certificate without its key', () => {
  for (const name of ['ca.key', 'server.key']) rmSync(path('broker', name));
  expect(refusal(() => setUp())).toMatchInlineSnapshot(
    `"broker/server.crt exists, but broker/server.key is missing; delete the remaining file and repeat this command to generate both"`,
  );
  rmSync(path('broker/server.crt'));
  expect(refusal(() => setUp())).toMatchInlineSnapshot(
    `"broker/ca.crt exists, but broker/ca.key is missing; restore the missing file"`,
  );
});
