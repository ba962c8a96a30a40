// Users of a broker: their passwords as Mosquitto keeps them, and what each may say and hear.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { withSections } from '../../../../../tools/broker/mosquitto/acl.ts';
import {
  newPassword,
  passwordLine,
  usersIn,
} from '../../../../../tools/broker/mosquitto/passwords.ts';
import { mosquittoPasswd, stage } from '../../../../tools/broker/mosquitto/stage.ts';

const { path, inBroker, section, setUp } = stage();

describe('the access list', () => {
  test('gives a gateway the rights of the members behind it', () => {
    const radio = '{ serial: { driver: transparent, path: p } }';
    setUp({ radio, robots: '[{ id: r1, board: virtual }]' });
    // With serial radios only the gateway has a network.
    expect(usersIn(inBroker('roost.passwd'))).not.toContain('r1');
    expect(section('p1')).toMatchInlineSnapshot(`
      "
      topic write roost/orchard/pads/p1/availability
      topic write roost/orchard/pads/p1/state
      topic write roost/orchard/pads/p1/event
      topic write roost/orchard/pads/p1/numbering
      topic read roost/orchard/pads/p1/cmd/+
      topic write roost/orchard/pads/p1/cmd/+/reply
      topic write homeassistant/device/orchard_p1/config
      topic write roost/orchard/robots/r1/availability
      topic write roost/orchard/robots/r1/state
      topic write roost/orchard/robots/r1/event
      topic write roost/orchard/robots/r1/numbering
      topic read roost/orchard/robots/r1/cmd/+
      topic write roost/orchard/robots/r1/cmd/+/reply
      topic write homeassistant/device/orchard_r1/config
      topic write uagv/v2/roost/orchard.r1/connection
      topic write uagv/v2/roost/orchard.r1/state
      topic read uagv/v2/roost/orchard.r1/instantActions
      topic read uagv/v2/roost/orchard.r1/order
      topic write vda5050/v3/roost/orchard.r1/connection
      topic write vda5050/v3/roost/orchard.r1/state
      topic read vda5050/v3/roost/orchard.r1/instantActions
      topic read vda5050/v3/roost/orchard.r1/order
      topic read homeassistant/status
      topic readwrite roost/orchard/doctor/p1/+
      "
    `);
  });

  test('gives a member only its own update topics, if updates are enabled', () => {
    setUp();
    expect(inBroker('roost.acl')).not.toContain('/update/');
    const publicKey = 'ed25519:MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOY=';
    const { notes } = setUp({ update: `{ publicKey: "${publicKey}" }` });
    expect(notes.join('\n')).toMatch(/r1, r2, p1/);
    rmSync(path('broker', 'roost.acl'));
    setUp({ update: `{ publicKey: "${publicKey}" }` });
    const ofUpdates = (id: string) =>
      section(id)
        .split('\n')
        .filter((line) => line.includes('/update/'));
    expect(ofUpdates('r1')).toEqual([
      'topic read roost/orchard/robots/r1/update/order',
      'topic read roost/orchard/robots/r1/update/chunk',
      'topic read roost/orchard/robots/r1/update/abort',
      'topic write roost/orchard/robots/r1/update/want',
      'topic write roost/orchard/robots/r1/update/progress',
      'topic write roost/orchard/robots/r1/update/board',
    ]);
    for (const id of ['monitor', 'viewer', 'homeassistant']) expect(ofUpdates(id)).toEqual([]);
  });

  test('covers smart plugs and the pads that switch them', () => {
    setUp({
      pads: '[{ id: p1, board: { plug: shelly, topic: barn } }, { id: p2, board: { plug: tasmota, topic: yard } }]',
    });
    const ofPlugs = (id: string) => section(id).match(/.*(barn|yard).*/g);
    expect(ofPlugs('p1')).toEqual(['topic readwrite barn/#']);
    expect(ofPlugs('p1-plug')).toEqual(['topic readwrite barn/#']);
    expect(ofPlugs('p2')).toEqual(['topic write cmnd/yard/#', 'topic read stat/yard/#']);
    expect(ofPlugs('p2-plug')).toEqual([
      'topic read cmnd/yard/#',
      'topic write stat/yard/#',
      'topic write tele/yard/#',
    ]);
    expect(usersIn(inBroker('roost.passwd'))).toContain('p2-plug');
  });

  test('covers a robot, but not a pad without a controller', () => {
    setUp({ pads: '[{ id: p1, board: virtual, guard: robots }]' });
    expect(usersIn(inBroker('roost.passwd'))).not.toContain('p1');
    expect(section('r1')).toMatchInlineSnapshot(`
      "
      topic readwrite roost/orchard/radio/main
      topic write roost/orchard/robots/r1/availability
      topic write roost/orchard/robots/r1/state
      topic write roost/orchard/robots/r1/event
      topic write roost/orchard/robots/r1/numbering
      topic read roost/orchard/robots/r1/cmd/+
      topic write roost/orchard/robots/r1/cmd/+/reply
      topic write homeassistant/device/orchard_r1/config
      topic write uagv/v2/roost/orchard.r1/connection
      topic write uagv/v2/roost/orchard.r1/state
      topic read uagv/v2/roost/orchard.r1/instantActions
      topic read uagv/v2/roost/orchard.r1/order
      topic write vda5050/v3/roost/orchard.r1/connection
      topic write vda5050/v3/roost/orchard.r1/state
      topic read vda5050/v3/roost/orchard.r1/instantActions
      topic read vda5050/v3/roost/orchard.r1/order
      topic read homeassistant/status
      topic readwrite roost/orchard/doctor/r1/+
      "
    `);
  });

  test('gives identical robots one user with the rights of every slot', () => {
    setUp({ robots: '3' });
    expect(usersIn(inBroker('roost.passwd')).filter((name) => name.startsWith('robot'))).toEqual([
      'robot',
    ]);
    expect(readdirSync(path('broker/passwords'))).toContain('robot.password');
    for (const slot of ['robot-1', 'robot-3'])
      expect(section('robot')).toContain(`topic write roost/orchard/robots/${slot}/state`);
    expect(section('robot')).toContain('topic readwrite roost/orchard/doctor/robot/+');
  });

  test('a template separates the users of several swarms on one broker', () => {
    setUp({ broker: '{ user: "orchard-%id" }' });
    expect(usersIn(inBroker('roost.passwd'))).toContain('orchard-r1');
    expect(section('orchard-monitor')).toContain('topic read roost/orchard/#');
    expect(readdirSync(path('broker/passwords'))).toContain('r1.password');
  });
});

test('passwords are stored in the format of mosquitto_passwd', () => {
  const file = path('by-mosquitto');
  const password = newPassword();
  writeFileSync(file, '');
  mosquittoPasswd('-b', file, 'u', password);
  const theirs = readFileSync(file, 'utf8').trim();
  const salt = Buffer.from(theirs.split('$')[3]!, 'base64');
  expect(passwordLine('u', password, salt)).toBe(theirs);
  expect(passwordLine('u', `${password}x`, salt)).not.toBe(theirs);
});

test('manually reformatted sections keep their meaning', () => {
  const user = {
    id: 'a',
    name: 'a',
    who: 'x',
    rights: [
      ['read', 't/1'],
      ['write', 't/2'],
    ] as const,
  };
  const text = 'user a\r\n  topic   write t/2\r\n# c\r\ntopic read t/1\r\n';
  expect(withSections(text, [user])).toMatchObject({ added: [], differing: [] });
  expect(withSections(`${text}topic read t/3\n`, [user]).differing).toEqual(['a']);
  expect(withSections('user ab\ntopic read t/1\n', [user]).added).toEqual(['a']);
});
