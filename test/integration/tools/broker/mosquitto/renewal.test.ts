// The certificates of a hub, judged by `openssl verify` at different dates.

import { execFileSync, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import {
  newAuthority,
  newKey,
  newServer,
  renewCertificates,
  YEAR_MS,
} from '../../../../../tools/broker/mosquitto/broker-certificates.ts';
import { issue } from '../../../../../tools/broker/mosquitto/issue.ts';
import { issue as issueWithOpenssl } from '../../../../../tools/broker/mosquitto/issue-openssl.ts';
import { stage } from '../../../../tools/broker/mosquitto/stage.ts';

const { path, read } = stage();
const inYears = (years: number): number => Date.now() + years * YEAR_MS;
const UNCHANGED = { written: [], notes: [] };

function renew(years = 0, hosts = ['hub.test', '::1']) {
  const { written, notes } = renewCertificates({
    swarm: 'lab',
    folder: path(),
    hosts,
    nowMs: inYears(years),
  });
  return { written: written.map((file) => basename(file)), notes };
}

function isValid(atMs: number, ca = 'ca.crt', server = 'server.crt'): boolean {
  const command = `verify -x509_strict -purpose sslserver -attime ${Math.ceil(atMs / 1000)} -CAfile ${ca} ${server}`;
  return spawnSync('openssl', command.split(' '), { cwd: path() }).status === 0;
}

test('new certificates are valid from 1970, and for ten years', () => {
  expect(renew().written).toEqual(['ca.crt', 'ca.key', 'server.crt', 'server.key']);
  expect([1000, inYears(9.9), inYears(10.1)].map((ms) => isValid(ms))).toEqual([true, true, false]);
});

test('each certificate is renewed in its last three years', () => {
  renew();
  expect(renew(6.9)).toEqual(UNCHANGED);
  expect(renew(7.1).written).toEqual(['server.crt']);
  expect(renew(26.9).written).toEqual(['server.crt']);
  expect(renew(27.1).written).toEqual(['ca.crt']);
  expect(isValid(inYears(36))).toBe(true);
});

test('older certificates are backdated, and boards with the old CA file still connect', () => {
  for (const name of ['ca.key', 'server.key']) writeFileSync(path(name), newKey());
  for (const command of [
    'req -x509 -key ca.key -subj /O=Lab/CN=Old -days 3650 -addext keyUsage=keyCertSign -out ca.crt',
    'req -new -key server.key -subj /CN=hub.test -out request',
    'x509 -req -in request -CA ca.crt -CAkey ca.key -set_serial 1 -days 3650 -out server.crt',
  ])
    execFileSync('openssl', command.split(' '), { cwd: path(), stdio: 'pipe' });
  cpSync(path('ca.crt'), path('old.crt'));
  expect(renew(0, ['hub.test']).written).toEqual(['ca.crt', 'server.crt']);
  expect([isValid(1000), isValid(Date.now(), 'old.crt')]).toEqual([true, true]);
});

test.each([
  ['server.crt', 'damaged', ['server.crt']],
  ['server.crt', 'foreign', ['server.crt']],
  ['server.key', 'damaged', ['server.crt', 'server.key']],
  ['server.key', 'foreign', ['server.crt']],
  ['ca.crt', 'damaged', ['ca.crt']],
])('repairs a %s that is %s', (name, fault, written) => {
  renew();
  const text = fault === 'foreign' ? read(name) : '';
  for (const file of ['ca.crt', 'ca.key', 'server.key']) rmSync(path(file));
  renew();
  writeFileSync(path(name), text);
  expect(renew().written).toEqual(written);
  expect([isValid(Date.now()), renew()]).toEqual([true, UNCHANGED]);
});

test('a new CA signs the existing key of the broker', () => {
  renew();
  for (const file of ['ca.crt', 'ca.key']) rmSync(path(file));
  expect(renew().written).toEqual(['ca.crt', 'ca.key', 'server.crt']);
});

test('adds new hosts as plain text', () => {
  renew();
  const hosts = ['$HOME#"', 'a,DNS:other.test', 'b\nDNS.9 = other.test'];
  expect(renew(0, hosts).written).toEqual(['server.crt']);
  const server = new X509Certificate(readFileSync(path('server.crt')));
  expect([...hosts, 'other.test'].map((host) => server.checkHost(host))).toEqual([
    ...hosts,
    undefined,
  ]);
});

test("without the CA's key, warns when renewal is due and refuses a certificate that cannot work", () => {
  renew();
  rmSync(path('ca.key'));
  expect(renew()).toEqual(UNCHANGED);
  expect(renew(8)).toEqual({ written: [], notes: [expect.stringContaining('ca.key is missing')] });
  expect(() => renew(11)).toThrow(/only valid until .* Restore that file/);
  expect(() => renew(0, ['new.test'])).toThrow('new.test');
  writeFileSync(path('ca.key'), newKey());
  expect(() => renew(11)).toThrow('ca.key does not match');
});

test.each(['rsa:2048', 'ed25519', 'ed448', 'ec -pkeyopt ec_paramgen_curve:P-384'])(
  "an owner's CA with the key type %s signs a certificate",
  (type) => {
    const command = `req -x509 -nodes -newkey ${type} -keyout ca.key -utf8 -subj /C=DE/O=Gärtnerei/CN=Old -addext keyUsage=keyCertSign -addext subjectKeyIdentifier=0102 -addext basicConstraints=critical,CA:TRUE -config /dev/null -out ca.crt`;
    execFileSync('openssl', command.split(' '), { cwd: path(), stdio: 'pipe' });
    const authority = { certificate: read('ca.crt'), key: read('ca.key') };
    writeFileSync(path('server.crt'), newServer(authority, ['10.0.0.2'], Date.now()).certificate);
    expect(isValid(Date.now())).toBe(true);
  },
);

test.each([newKey(), 'damaged'])(
  "a CA's key that does not fit is the owner's error (%#)",
  (key) => {
    expect(() => newServer({ ...newAuthority('lab', 0), key }, ['hub.test'], 0)).toThrow(
      expect.objectContaining({ name: 'UserError' }),
    );
  },
);

const CA = newAuthority('lab', 0);

test.each([
  ['a new CA', { subject: { name: 'CA' }, issuer: null, hosts: [] }],
  ['a renewed CA', { subject: CA, key: CA.key, issuer: null, hosts: [] }],
  ['a server', { subject: { name: 'a' }, issuer: CA, hosts: ['a', '10.0.0.2', 'fd00::2'] }],
])('the library and openssl issue the same certificate for %s', (_, terms) => {
  const dates = { notBefore: new Date(0), notAfter: new Date('2060-01-01') };
  const request = { key: newKey(), serial: Buffer.of(0x7f, 1), ...dates, ...terms };
  const lines = (input: string) =>
    execFileSync('openssl', ['x509', '-noout', '-text', '-certopt', 'no_sigdump'], { input })
      .toString()
      .split('\n')
      .sort();
  expect(lines(issue(request))).toEqual(lines(issueWithOpenssl(request)));
});
