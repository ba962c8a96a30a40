import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Redactor } from '../../../tools/cli/redactor.ts';
import { SettingsFilter } from '../../../tools/doctor/report/settings.ts';
import { SEED } from '../../support/seed.ts';

test.each([
  'mqtt://me:hush@hub:1883',
  'mqtt://me:a@b/hush#c@hub',
  'mqtt://me:hush hush@hub',
  'mqtts://hush@hub',
  'wss://hub/mqtt?x=hush',
  'wss://hub/mqtt?x=a@hush',
  'https://hush.example.com/hush#hush',
  '{"url":"https:\\/\\/example.com\\/hush"}',
  'program: password=hush',
  'password: hush hush',
  '{"accessToken": "hush hush"}',
  "{'api_key': 'hush'}",
  'run --api-key hush',
  'ROOST_KEY=hush',
  'Authorization: Bearer hush',
  'Cookie: a=b; session=hush',
  'roost-key-1 swarm=a sending=1 hush',
  '-----BEGIN PRIVATE KEY-----\nr1: hush\n-----END PRIVATE KEY-----',
  'r1:$7$101$hushhushhushhush',
  'sent ghp_9xQ2hushB7kLm4ZtR8vW1c',
])('an unknown secret is recognized by its shape: %s', (text) => {
  expect(new Redactor().redact(text)).not.toContain('hush');
});

test.each([
  'cannot connect to mqtt://hub.local:1883 (connection refused)',
  '/opt/roost/releases/0.4.0-0123456789ab/lib/roost.mjs',
  '/etc/roost/r1.key: file not found',
  'passwordFile: ./broker/%id.password',
  'new token for pad p1, fence [1,2]',
  "device (wlan0): state change: need-auth -> failed (reason 'no-secrets')",
  'wlan0: CTRL-EVENT-SSID-TEMP-DISABLED id=0 auth_failures=1 reason=WRONG_KEY',
])('useful text is kept: %s', (text) => {
  expect(new Redactor().redact(text)).toBe(text);
});

test('a known secret is removed in each encoding, wherever it appears', async () => {
  const secrets = fc.string({ minLength: 6, unit: 'grapheme' }).map((text) => `s${text}t`);
  const property = fc.property(secrets, fc.string(), fc.string(), (secret, before, after) => {
    const redactor = new Redactor();
    redactor.add(secret);
    const forms = [
      secret,
      encodeURIComponent(secret),
      JSON.stringify(secret),
      Buffer.from(secret).toString('base64'),
    ];
    for (const form of forms) expect(redactor.redact(before + form + after)).not.toContain(form);
  });
  await fc.assert(property, { seed: SEED });
});

test.each([
  'key: hush',
  'key: { file: hush }',
  'key: { env: hush }',
  'broker: { pasword: hush }',
  'broker: { passwordFile: hush }',
  'radio: { mqtt: "me:hush@hub" }',
  'notfy: [{ name: hush }]',
  'notify: { command: "curl -u me:hush hub" }',
  'robots: [{ board: { program: [./drive, -p, hush] } }]',
  'zones: { a: { robots: [{ board: { run: "PIN=hush node a.js" } }] } }',
  'swarm: farm # hush',
  'swarm: [hush',
  'a: &a [hush, *a]',
  'hush',
])('a secret in the settings is left out: %s', (text) => {
  expect(new SettingsFilter(new Redactor()).filter(text) ?? '').not.toContain('hush');
});

test.each([
  ['robots: [{ board: { program: [./drive, "%id", hush] } }]', './drive r1 hush exited'],
  ['robots: [{ board: { program: [./drive, -p, hush, -v] } }]', 'wrong login hush'],
  ['notify: { command: "curl -u me:hush hub" }', 'wrong login hush'],
])('a short secret from %s is removed from the log', (settings, line) => {
  const redactor = new Redactor();
  new SettingsFilter(redactor).filter(settings);
  expect(redactor.redact(line)).not.toContain('hush');
});
