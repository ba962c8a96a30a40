// Settings as people save and type them: they mean what they would mean in a clean file, or one message names the cause.

import { chmodSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadSwarm, loadZones } from '../../../firmware/config/load.ts';
import { brokerCredentials } from '../../../firmware/mqtt/broker-access.ts';
import { mayHaveRawPassword, parseBrokerUrl } from '../../../firmware/settings/broker-url.ts';
import { loadKey } from '../../../firmware/settings/key.ts';
import { inline } from '../../../firmware/settings/path.ts';
import { readYaml } from '../../../firmware/settings/read-yaml.ts';
import { inCodePage, SAVED_AS } from '../../support/saved-as.ts';
import { complaints, withLines } from './complaint.ts';

const { about, aboutSet, complaint, loadText, refusal, folder, file } = complaints();

describe('file encodings', () => {
  test.each(Object.entries(SAVED_AS))('%s', (_name, saved) => {
    const text = withLines({ x: 'state: ./süd' });
    expect(loadText(saved(text))).toEqual(loadText(text));
  });

  test('a value in a legacy code page gets a warning, because characters are lost', () => {
    writeFileSync(
      file,
      inCodePage(withLines({ radio: 'radio: { mqtt: "mqtt://me:schlüssel@h" }' })),
    );
    expect(loadZones(file, { env: {} })[0]!.warnings).toEqual([
      expect.stringMatching(/:4:31: .*UTF-8/),
    ]);
  });
});

describe('one cause is one message', () => {
  const text = withLines({});
  test.each([
    ['a code fence', `\`\`\`yaml\n${text}\`\`\`\n`],
    ['a first line that is moved', ` ${text}`],
    ['a no-break space', text.replace(': ', ':\u00A0')],
    ['an invisible one', text.replace('east', 'east\u200B')],
    ['a lost letter', text.replace('east', 'e\uFFFDst')],
    ['printed quotes', text.replace('east', '“east”')],
    ['a printed dash', text.replace('- { id: p1', '– { id: p1')],
    ['a wide colon', text.replace('zone: ', 'zone：')],
  ])('%s', (_what, given) => {
    expect(complaint(given)).toMatch(/^swarm\.yaml.*$/);
    expect(complaint(given)).toMatchSnapshot();
  });

  test('comments may contain any character', () => {
    expect(complaint(`# “süd”\u00A0– here\n${text}`)).toBe('nothing');
  });
});

describe('values are kept as they are typed, or told', () => {
  test.each([
    ['swarm: 0012'],
    ['swarm: 1e3'],
    ['swarm: true'],
    ['charging: { requestBelow: 32,5 }'],
    ['charging:\n  requestBelow: 32,5'],
    ['charging: { requestBelow: 35 % }'],
    ['charging: { requestBelow: 0.35 }'],
    ['telemetry: off'],
    ['telemetry: { mqtt: mqtt://h, homeAssistant: no }'],
    ['telemetry: { mqtt: mqtt://h, vda5050: none }'],
  ])('%s', (line) => {
    expect(about(line)).toMatch(/^swarm\.yaml.*$/);
    expect(about(line)).toMatchSnapshot();
  });

  test('a misread --set value is reported with a fix', () => {
    expect(aboutSet('zone=0012')).toMatchInlineSnapshot(
      `"--set zone=0012: zone must be a string, but is the number 12; put the value in quotes: zone: "0012""`,
    );
    expect(aboutSet('zone=*a')).toMatchInlineSnapshot(
      `"--set zone=*a: cannot load the YAML: Unresolved alias (the anchor must be set before the alias): a; replace the anchors (&) and aliases (*) with plain values"`,
    );
  });

  test('zone names that look like numbers or booleans stay strings', () => {
    const lists =
      'robots: [{ id: "%zone-r1", board: virtual }]\npads: [{ id: "%zone-p", board: virtual }]';
    writeFileSync(
      file,
      `swarm: o\nkey: { env: K }\nradio: { mqtt: "mqtt://h" }\n${lists}\nzones:\n  01:\n  1:\n  no:\n`,
    );
    const zones = loadZones(file, { env: {} }).map(({ zone }) => zone);
    expect(zones.toSorted()).toEqual(['01', '1', 'no']);
  });

  test('a << merge applies to every robot, and an anchor can be reused many times', () => {
    const robots = Array.from({ length: 62 }, (_, n) => `  - { <<: *r, id: r${n + 2} }`).join('\n');
    const text = withLines({
      robots: `robots:\n  - &r { id: r1, board: &b { virtual: { speed: 2 } } }\n${robots}`,
    });
    expect(
      [...loadText(text).boards.values()].filter((board) => 'speed' in board && board.speed === 2),
    ).toHaveLength(63);
  });

  test('a printed value parses back to the same value', async () => {
    const value = fc.oneof(
      fc.string(),
      fc.integer(),
      fc.boolean(),
      fc.array(fc.string(), { maxLength: 3 }),
    );
    await fc.assert(
      fc.property(value, (given) => {
        fc.pre(!/[^ -~]|:\/\//.test(JSON.stringify(given)));
        expect(readYaml(`a: ${inline(given)}`)).toMatchObject({ value: { a: given } });
      }),
      { numRuns: 500 },
    );
  });
});

describe('the address of a broker', () => {
  test.each(['2024#hut', 'a/b', '12?x', 's3cret%x'])(
    'a password %s is told, and not shown',
    (password) => {
      const reported = about(`radio: { mqtt: "mqtt://me:${password}@hub:1883" }`);
      expect(reported).toMatchSnapshot();
      expect(reported).not.toContain(password);
      expect(aboutSet(`radio.mqtt=mqtt://me:${password}@hub`)).not.toContain(password);
    },
  );

  test('any password is preserved exactly, or the URL gets an error or a warning', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), (password) => {
        fc.pre(password.isWellFormed());
        const written = parseBrokerUrl(`mqtt://me:${encodeURIComponent(password)}@hub:1884`);
        expect(written).toMatchObject({ host: 'hub', port: 1884, userName: 'me', password });
        const url = `mqtt://me:${password}@hub:1884`;
        const raw = parseBrokerUrl(url);
        if (typeof raw !== 'string' && !mayHaveRawPassword(url))
          expect(raw).toMatchObject({ host: 'hub', userName: 'me' });
      }),
      { numRuns: 500 },
    );
  });

  test('accepts an IPv6 address with an interface name, as ip prints it', () => {
    for (const url of ['mqtt://[fe80::1%wlan0]:1883', 'mqtt://me:x@[fe80::1%25wlan0]'])
      expect(parseBrokerUrl(url)).toMatchObject({
        host: 'fe80::1%wlan0',
        port: 1883,
        shown: 'mqtt://[fe80::1%wlan0]:1883',
      });
    expect(parseBrokerUrl('mqtt://[::1]')).toMatchObject({ host: '::1' });
  });

  test('accepts a non-ASCII host name', () => {
    expect(parseBrokerUrl('mqtt://hüb.local')).toMatchObject({ host: 'xn--hb-xka.local' });
    expect(parseBrokerUrl('wss://hub/mqtt@home')).toMatchObject({
      host: 'hub',
      path: '/mqtt@home',
    });
  });
});

describe('secrets', () => {
  const KEY = '8aa22cb60cd2ce0ba09226649a2aa01cb1393316441d03892df88a7f079a3eed';
  const secret = (name: string, content: string | Uint8Array, mode = 0o600) => {
    const path = join(folder, name);
    writeFileSync(path, content);
    chmodSync(path, mode);
    return path;
  };
  const credentials = (path: string) =>
    brokerCredentials({ broker: { user: null, passwordFile: path, caFile: null } }, 'r1', {});
  test.each(Object.entries(SAVED_AS))('a key and a password load: %s', (_name, saved) => {
    const key = { file: secret('a.key', saved(`${KEY}\n`)) };
    expect(Buffer.from(loadKey({ key })).toString('hex')).toBe(KEY);
    expect(credentials(secret('a.password', saved('schlüssel\n'))).password).toBe('schlüssel');
  });

  test('a 32-byte passphrase is used as the key', () => {
    for (const text of ['correct-horse-battery-staple-123', 'Schlüssel für den süd-Garten!']) {
      const key = { file: secret('typed.key', text) };
      expect(Buffer.byteLength(text)).toBe(32);
      expect(Buffer.from(loadKey({ key })).toString()).toBe(text);
    }
  });

  test('a password with a letter of a code page is refused', () => {
    const message = refusal(() => credentials(secret('b.password', inCodePage('schlüssel'))));
    expect(message).toMatchSnapshot();
    expect(message).not.toMatch(/secret|schl/);
  });

  test.each([`key: ${KEY}`, `key: { env: ${KEY} }`, `key: { file: ${KEY} }`, `zone: ${KEY}`])(
    'a key pasted into another setting is not shown: %s',
    (line) => {
      expect(about(line)).toMatch(/^swarm\.yaml:/);
      expect(about(line)).not.toContain(KEY.slice(0, 16));
      expect(aboutSet(line.replace(': ', '='))).not.toContain(KEY.slice(0, 16));
    },
  );

  test('a suggested fix can be typed verbatim', () => {
    mkdirSync(join(folder, 'Mein Garten (süd)'), { recursive: true });
    const key = { file: secret('Mein Garten (süd)/swarm.key', KEY, 0o644) };
    expect(refusal(() => loadKey({ key }))).toContain(
      "run: chmod 600 'Mein Garten (süd)/swarm.key'",
    );
  });
});

test('paths in a symlinked file are relative to the folder of its target', () => {
  for (const name of ['real', 'link']) mkdirSync(join(folder, name), { recursive: true });
  const real = join(folder, 'real/swarm.yaml');
  const link = join(folder, 'link/swarm.yaml');
  writeFileSync(real, withLines({}));
  rmSync(link, { force: true });
  symlinkSync('../real/swarm.yaml', link);
  expect(loadSwarm(link, { env: {} })).toEqual(loadSwarm(real, { env: {} }));
});

describe('too much', () => {
  test.each([
    ['a long file', `# ${'x'.repeat(4 * 1024 * 1024)}`],
    ['many brackets', `a: ${'['.repeat(200_000)}`],
    ['many dashes', '- '.repeat(100_000)],
    [
      'anchors of anchors',
      Array.from({ length: 12 }, (_, n) => `a${n}: &a${n} [${`*a${n - 1},`.repeat(n && 9)}1]`).join(
        '\n',
      ),
    ],
  ])('%s is refused at once', (_what, text) => {
    expect(complaint(text)).toMatchSnapshot();
  });

  test('a duplicate is found among ten thousand keys', () => {
    const keys = Array.from({ length: 10_000 }, (_, n) => `k${n}: 1`).join('\n');
    expect(readYaml(`${keys}\nk7: 2`)).toMatchInlineSnapshot(`
      [
        {
          "fix": "remove one of the two",
          "offset": 88890,
          "what": "duplicate setting",
        },
      ]
    `);
  });
});
