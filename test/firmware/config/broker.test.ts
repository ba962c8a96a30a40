// Who a member is to its broker: what the swarm file says, and what one member makes of it.

import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { brokerCredentials, memberCredentials } from '../../../firmware/mqtt/broker-access.ts';
import { complaints } from './complaint.ts';

const { about, errorOf, load, refusal, folder } = complaints();

const OWN = 'broker: { user: "%id", passwordFile: ./broker/%id.password, caFile: ./broker/ca.crt }';
const SECURE = 'radio: { mqtt: "mqtts://hub" }';
const ca = join(folder, 'broker', 'ca.crt');

mkdirSync(join(folder, 'broker'));

function writePassword(name: string, text: string, mode = 0o600) {
  const path = join(folder, 'broker', name);
  writeFileSync(path, text);
  chmodSync(path, mode);
}

describe('credentials', () => {
  test('one swarm file gives each member a separate user and password', () => {
    writePassword('r1.password', 'first secret\n');
    writePassword('monitor.password', 'its own\r\n');
    const config = load({ radio: SECURE, x: OWN });
    expect(brokerCredentials(config, 'r1', {})).toEqual({
      user: 'r1',
      password: 'first secret',
      caFile: ca,
    });
    expect(brokerCredentials(config, 'monitor', {})).toMatchObject({
      user: 'monitor',
      password: 'its own',
    });
  });

  test('the user defaults to the member ID if only a password is set', () => {
    writePassword('r2.password', 'x');
    const config = load({ x: 'broker: { passwordFile: ./broker/%id.password }' });
    expect(brokerCredentials(config, 'r2', {})).toEqual({
      user: 'r2',
      password: 'x',
      caFile: null,
    });
  });

  test('may be omitted, or specify only a user', () => {
    expect(brokerCredentials(load({}), 'r1', {})).toEqual({
      user: null,
      password: null,
      caFile: null,
    });
    const { user, password } = brokerCredentials(load({ x: 'broker: { user: fleet-%id }' }), 'r1');
    expect([user, password]).toEqual(['fleet-r1', null]);
  });

  test('the environment overrides the password file, which is not read', () => {
    const config = load({ radio: SECURE, x: OWN });
    const env = { ROOST_BROKER_USER: 'viewer', ROOST_BROKER_PASSWORD: 'look' };
    const expected = { user: 'viewer', password: 'look', caFile: ca };
    expect(brokerCredentials(config, 'nobody', env)).toEqual(expected);
    const { ROOST_BROKER_PASSWORD } = env;
    expect(brokerCredentials(config, 'r1', { ROOST_BROKER_PASSWORD })).toEqual({
      ...expected,
      user: 'r1',
    });
  });

  test('a member that has only a radio needs no password', () => {
    const config = load({
      radio: 'radio: { serial: { driver: transparent, path: p } }',
      x: `telemetry: { mqtt: mqtts://hub }\n${OWN}`,
    });
    expect(memberCredentials(config, 'r9', {}).user).toBeNull();
    expect(refusal(() => memberCredentials(config, 'p1', {}))).toContain('p1.password');
  });

  test.each<[string, string | null, number]>([
    ['missing', null, 0o600],
    ['open', 'secret', 0o640],
    ['empty', '\n', 0o600],
    ['long', 'user:x\npassword:y\n', 0o600],
  ])('a file that is %s', (id, text, mode) => {
    if (text !== null) writePassword(`${id}.password`, text, mode);
    const config = load({ radio: SECURE, x: OWN });
    const reported = refusal(() => brokerCredentials(config, id, {}));
    expect(reported.replace(/(chmod 600 ).*\/(broker\/)/, '$1$2')).toMatchSnapshot();
  });
});

describe('contradictions', () => {
  test('a user in both the URL and the broker settings is rejected', () => {
    const reported = errorOf({
      radio: 'radio: { mqtt: "mqtts://me:secret@hub" }',
      x: `telemetry: { mqtt: mqtts://hub }\n${OWN}`,
    });
    expect(reported).toMatchInlineSnapshot(
      `"swarm.yaml:4:16: credentials are set both in the URL and in broker.user; remove USER:PASSWORD@ from the URL, or remove broker.user and broker.passwordFile"`,
    );
    expect(reported).not.toContain('secret');
  });

  test('a user in the URL with a separate caFile is accepted', () => {
    const lines = { radio: 'radio: { mqtt: "mqtts://me:x@hub" }', x: 'broker: { caFile: ca.crt }' };
    expect(errorOf(lines)).toBe('nothing');
  });

  test.each<[string, string]>([
    ['a password for each member of one user', '{ user: robot, passwordFile: ./%id.password }'],
    ['a caFile without TLS', '{ caFile: ca.crt }'],
    ['an unknown or invalid setting', '{ usr: a, passwordFile: 3, caFile: "" }'],
  ])('%s is refused', (_, broker) => {
    expect(about(`broker: ${broker}`)).toMatchSnapshot();
  });
});
