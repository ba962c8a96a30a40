import { linkSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { decodeText } from '../../../../firmware/config/index.ts';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { openFile } from '../../../../monitor/history/open.ts';
import { parseTokens } from '../../../../monitor/web/tokens.ts';
import { etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import type { FileNote } from '../../../../tools/flash/program/notes.ts';
import { programOf } from '../../../../tools/flash/program/program-files.ts';
import { qrPicture } from '../../../../tools/keys/qr.ts';
import { KEY, useFarm } from './farm.ts';

const { at, put, withBoard, program, paths } = useFarm();

const TOKEN = '5f2b9c0e7a41d8366be0f19c24a7d5830c9e6b1f4a72d0e8';
const TYPED = 'correct-horse-battery-staple';
const SHA256 = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855';
const DIRECTORY = 'socket: s, files: [data]';

const secretsIn = (notes: readonly FileNote[]): string[] =>
  notes.filter(({ reason }) => reason.isSecret && reason.isWarning).map(({ path }) => path);

describe('a token file', () => {
  const FORMS: Record<string, string | Buffer> = {
    'a generated token': `alice ${TOKEN}\n`,
    'a typed token': `alice ${TYPED}`,
    'a read-only token': `alice ${TYPED}\nwall ${TOKEN} read-only\n`,
    'a token for charging': `alice ${TYPED}\nsoftware ${TOKEN} charging\n`,
    'a token of digits': 'alice 4711081542424711\n',
    'a UUID': 'ann@example.com 550e8400-e29b-41d4-a716-446655440000\n',
    'a token as long as a checksum': `alice ${SHA256}\n`,
    'comments, tabs and quotes': `# day shift\n\n  alice\t"${TYPED}"\nuser2 ${TYPED}!,\n`,
    'a byte order mark and CRLF': `\uFEFFalice ${TYPED}\r\nzoë ${TYPED}2\r\n`,
    'CR line endings': `# night\ralice ${TYPED}\r`,
    'UTF-16': Buffer.from(`\uFEFFalice ${TYPED}\r\n`, 'utf16le'),
  };

  test.each(Object.keys(FORMS))('with %s is never deployed, and causes no error', (form) => {
    const content = Buffer.from(FORMS[form]!);
    expect(() => parseTokens(decodeText(content), form)).not.toThrow();
    put({ 'data/crew': content }, 0o600);
    for (const board of [DIRECTORY, 'socket: s, files: [data/crew]', 'program: [x, data/crew]']) {
      const { files, leftOut } = program(board);
      expect([files, secretsIn(leftOut)], board).toEqual([[], ['data/crew']]);
    }
  });

  test('is recognized by its name or its generated token if everyone can read it', () => {
    put({ 'data/tokens.bak': `alice ${TYPED}\n`, 'data/map.pgm': `1001 ${TOKEN}\n` });
    expect(paths('socket: s, files: [data/tokens.bak, data/map.pgm]')).toEqual([]);
  });

  test('with numbered users is left out of a directory if its mode is unusual', () => {
    put({ 'data/crew': `user1 ${TYPED}\n` }, 0o600);
    put({ 'data/map': '' });
    expect(paths(DIRECTORY)).toEqual(['data/map']);
  });

  test('outside the listed directory is found through links, copies and quoted tokens', () => {
    put({ 'office/crew': `alice ${TYPED}\n` }, 0o600);
    put({
      'data/copy': `# old\nuser1 '${TYPED}'\n`,
      'data/prometheus.yml': `credentials: ${TYPED}`,
    });
    symlinkSync('../office/crew', at('data/link'));
    linkSync(at('office/crew'), at('data/hard'));
    expect(paths(DIRECTORY)).toEqual([]);
    expect(paths('socket: s, files: [data/copy, data/link, data/hard]')).toEqual([]);
  });

  test('with a commonplace token does not exclude the files that contain that text', () => {
    put({ tokens: 'alice 0123456789abcdef\n' }, 0o600);
    put({ 'data/hex.c': 'char *digits = "0123456789abcdef";' });
    expect(paths(DIRECTORY)).toEqual(['data/hex.c']);
  });
});

function zipListing(name: string): Buffer {
  const entry = Buffer.alloc(46);
  entry.write('PK\x01\x02');
  entry.writeUInt16LE(name.length, 28);
  return Buffer.concat([Buffer.from('PK\x03\x04'), entry, Buffer.from(name)]);
}

const OWN: Record<string, string> = {
  'on-alarm.sh': 'curl -d @- https://hooks.slack.com/services/T0/B0/example\n',
  'discord.json': '{ "url": "https://discord.com/api/webhooks/1/example/slack" }',
  htpasswd: 'ann:$apr1$5f2b9c0e$qT7xKp2LmZ9vRb4WnYc8Hd\n',
  'broker-password': 'apples and plums\n',
  'ssh.ppk': 'PuTTY-User-Key-File-3: ssh-ed25519\n',
  'client.p12': '0',
  'secrets.yaml': 'mqtt_password: word\n',
  ntfy: 'https://ntfy.example.com/roost-5f2b9c0e7a41\n',
  slack: 'https://hooks.slack.com/services/T0/B0/example\n',
  'basic-auth': 'https://roost:word@example.com/\n',
  'notify.url': 'http://192.168.1.20:1880/roost\n',
  'bridge.conf': 'connection office\nremote_password word\n',
  'wifi.txt': 'apples and pears\n',
  'wifi.nmconnection': '[wifi-security]\nkey-mgmt=wpa-psk\npsk=apples\n',
  'wpa_supplicant.conf': 'network={\n\tssid="farm"\n\tpsk="apples"\n}\n',
  'network-config': 'wlan0:\n  access-points:\n    farm:\n      password: "apples"\n',
  'config.yaml': 'swarm: yard\nnotify: true\nurl: http://127.0.0.1/\n',
};

test.each(Object.keys(OWN))("a program's own secret in %s is deployed with a warning", (name) => {
  const path = `data/${name}`;
  put({ [path]: OWN[name]! }, 0o600);
  const { files, leftOut, exposed } = program(DIRECTORY);
  expect([files.length, leftOut, secretsIn(exposed)]).toEqual([1, [], [path]]);
});

test("a program's file that quotes or copies its own secret is deployed with a warning", () => {
  const originals = {
    '.env': 'API=example\nDEBUG=1\n',
    'camera.password': 'qT7xKp2LmZ9vRb4W\n',
    'east.url': 'https://example.com/5f2b9c0e\n',
    'wifi.txt': 'apples and pears\n',
  };
  put(originals, 0o600);
  put(Object.fromEntries(Object.values(originals).map((text, n) => [`data/${n}`, text])));
  put({ 'data/4': 'login: qT7xKp2LmZ9vRb4W\n', 'data/5': 'alice zT7xKp2LmZ9vRb5WnYc8HdFs\n' });
  const { leftOut, exposed } = program(DIRECTORY);
  expect([leftOut, secretsIn(exposed)]).toEqual([[], [0, 1, 2, 3, 4, 5].map((n) => `data/${n}`)]);
});

describe("a secret of Roost's", () => {
  const SECRETS: Record<string, string | Buffer> = {
    'invalid-token-file': `alice ${TOKEN} # day shift\n`,
    bookmark: 'http://127.0.0.1:8080/#token=qT7xKp2LmZ9vRb4W\n',
    'qr-code': qrPicture('roost-key-1 swarm=farm zone=main member=r2').text,
    'old-swarm.yaml':
      'swarm: farm\nradio: {}\nrobots: []\nnotify:\n  - url: "https://example.com/5f2b9c0e"\n',
    'roost.service': '[Service]\nEnvironment=ROOST_BROKER_PASSWORD=word\n',
    exports: `export ROOST_KEY=${SHA256}\n`,
    'farm.tar.xz.old': '0',
    'gzip-backup': gzipSync(`swarm.key\0\0${KEY}`),
    'zip-backup': zipListing('farm/swarm.master'),
  };

  test.each(Object.keys(SECRETS))(
    'in %s is left out of a directory, and deployed with a warning if files names it',
    (name) => {
      const path = `data/${name}`;
      put({ [path]: SECRETS[name]! });
      const listed = program(DIRECTORY);
      expect([listed.files, secretsIn(listed.leftOut)]).toEqual([[], [path]]);
      const { files, leftOut, exposed } = program(`socket: s, files: [data, ${path}]`);
      expect([files.length, leftOut, secretsIn(exposed)]).toEqual([1, [], [path]]);
    },
  );

  test('is found by a generated password that the swarm file does not name', () => {
    put({ 'broker/passwords/p1-plug.password': 'qT7xKp2LmZ9vRb4W\n' }, 0o600);
    put({ 'data/copy': 'qT7xKp2LmZ9vRb4W\n' });
    put({ 'data/home-assistant.yaml': 'password: qT7xKp2LmZ9vRb4W\n' });
    expect(paths(DIRECTORY)).toEqual([]);
  });

  test('is found by the password in the broker URL, and by --wifi-password-file', () => {
    put({ 'data/a': 'login: url-password-1', 'data/b': 'apples and pears\n# barn\n' });
    const config = withBoard(DIRECTORY);
    const text = readFileSync(config, 'utf8').replace(/broker:.*\n/, '');
    writeFileSync(config, text.replace('//hub', '//farm:url-password-1@hub'));
    const request = { config, set: [], id: 'r1', wifiPasswordFile: at('data/b') };
    expect(secretsIn(etcFilesOf(request).program.leftOut)).toEqual(['data/a', 'data/b']);
  });

  test("is found in a monitor's history under any name, and in its log", () => {
    openFile(at('data/yard.db'), 1e8, 0).database.close();
    put({ 'data/yard.db-wal': 'rows', 'data/map.db': 'SQLite format 3', 'data/map.db-wal': '' });
    expect(paths(DIRECTORY)).toEqual(['data/map.db', 'data/map.db-wal']);
  });

  test('is deployed with a warning if the script imports it, and without one in an npm package', () => {
    const hook = `// ${OWN['on-alarm.sh']}`;
    put({ 'main.js': "import './hook.js';\nimport 'chat';\n", 'hook.js': hook });
    put({ 'node_modules/chat/package.json': '{}', 'node_modules/chat/index.js': hook });
    const { files, exposed } = programOf(loadSwarm(withBoard('program: [node, main.js]')), 'r1');
    expect([files.length, secretsIn(exposed)]).toEqual([4, ['hook.js']]);
  });
});

describe('ordinary data', () => {
  const DATA: Record<string, string | Buffer> = {
    SHA256SUMS: `${SHA256}  floor-plan-east.pgm\n${SHA256.slice(32)} *floor-plan-west.pgm\n`,
    'hashes.txt': `floor.pgm ${SHA256}\n`,
    'labels.txt': '0 traffic_light_red\n1 traffic_light_green\n',
    'synsets.txt': 'n01440764 tench_tinca_tinca\n',
    'tokens.txt': '<blk> 0\nhello 1\n',
    'track.csv': '2026-01-01 12:00:00,1.25,2.5\n',
    calibration: 'gain 0.12345678901234567\noffset -1.2345678901234e-05\n',
    ids: 'r1 550e8400-e29b-41d4-a716-446655440000\ntag7 550e8400-e29b-41d4-a716-446655440001\n',
    'api.yaml': `api_key: ${TOKEN}\nretries: 3\n`,
    macs: 'dock aa:bb:cc:dd:ee:ff\n',
    ports: 'lidar /dev/serial/by-id/usb-lidar\ncamera http://camera.local/stream\n',
    'run.sh': '#!/bin/sh\nexec ./drive-the-robot\n',
    '__init__.py': 'import a_long_module_name\n',
    'password.py': 'import getpass\n',
    'wifi-interface.txt': 'wlx00c0ca123456\n',
    server: 'http://maps.local/tiles\n',
    'start.sh': 'ROOST_BROKER_PASSWORD="$1" roost top\n',
    'model.npz': zipListing('weights.npy'),
    'grid.svgz': gzipSync('<svg/>'),
  };
  const files = Object.fromEntries(Object.entries(DATA).map(([name, it]) => [`data/${name}`, it]));

  test.each([
    ['022', 0o644],
    ['077', 0o600],
  ])('is deployed with a umask of %s', (_, mode) => {
    put(files, mode);
    const { leftOut, files: deployed } = program(DIRECTORY);
    expect([leftOut, deployed.length]).toEqual([[], Object.keys(DATA).length]);
  });

  test('is deployed if it has the shape of a token file, but not the mode', () => {
    put({ 'data/a': 'cat domestic-short-hair\n', 'data/b': `firmware ${SHA256}\n` });
    put({ 'data/c': 'model ResNet50_ImageNet_V2_final\n' });
    expect(paths(DIRECTORY)).toEqual(['data/a', 'data/b', 'data/c']);
  });
});
