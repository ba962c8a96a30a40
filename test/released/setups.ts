/**
 * Unusual setups that worked with at least one release. `setups-record.ts` records what each release
 * made of them, and `setups.test.ts` requires the current code to agree.
 */

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { importFrom } from './checkout.ts';

type Content = string | Uint8Array;

export interface Setup {
  /** Settings in place of the usual ones, as YAML. */
  readonly settings?: Readonly<Record<string, string | null>>;
  /** Changes the text of the swarm file as an editor might. */
  readonly save?: (text: string) => Content;
  /** More files, or other content; null removes one. `@ROOT` stands for the setup's folder. */
  readonly files?: Readonly<Record<string, Content | null>>;
  /** The swarm file is `repo/swarm.yaml`, and `swarm.yaml` is a link to it. */
  readonly isLinked?: boolean;
  readonly set?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

const HEX = '000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f';
const KEY = `${HEX}\n`;
const OTHER_KEY = `${'5a6b'.repeat(16)}\n`;
const BASE64 = Buffer.from(HEX, 'hex').toString('base64');
const UNO = `board: robot
model: uno
battery: { volts: { divider: { pin: A0, ratio: 3 } }, emptyVolts: 6.4, fullVolts: 8.3, capacityAh: 2 }
dock: { pin: D2, closed: low }
drive: { left: { pwm: D5, direction: D4 }, right: { pwm: D6, direction: D7 }, approachMs: 15000, leaveMs: 800 }
deadMan: none
`;

const USUAL = {
  swarm: 'yard',
  zone: 'main',
  key: '{ file: ./swarm.key }',
  radio: '{ mqtt: "mqtt://hub.local:1883" }',
  robots: '[{ id: r1, board: virtual }, { id: r2, board: virtual }]',
  pads: '[{ id: p1, board: virtual }]',
};

const latin1 = (text: string) => Buffer.from(text, 'latin1');
const withSetting = (name: string, value: string): Setup => ({ settings: { [name]: value } });
const keyFile = (content: Content): Setup => ({ files: { 'swarm.key': content } });
const keyAt = (path: string): Setup => ({
  settings: { key: `{ file: "${path}" }` },
  files: { 'swarm.key': null, [path]: KEY },
});
const password = (content: Content, path = 'pw'): Setup => ({
  settings: { broker: `{ user: roost, passwordFile: "${path}" }` },
  files: { [path]: content },
});
const url = (text: string) => withSetting('radio', `{ mqtt: "${text}" }`);
const serial = (text: string) =>
  withSetting('radio', `{ serial: { driver: transparent, path: /dev/ttyUSB0, ${text} } }`);
const wired = (board: string) => `[{ id: r1, board: { johnny-five: firmata, ${board} } }]`;

export const SETUPS: Readonly<Record<string, Setup>> = {
  'the usual one': {},

  'a link, with the key beside the link': { isLinked: true },
  'a link, with the key beside the target': {
    isLinked: true,
    files: { 'swarm.key': null, 'repo/swarm.key': KEY },
  },
  'a link, with an absolute key path': {
    isLinked: true,
    ...withSetting('key', '{ file: @ROOT/swarm.key }'),
  },
  'a link, with the key in the environment': { isLinked: true, env: { ROOST_KEY: HEX } },
  'a link, with a state folder of another name': {
    isLinked: true,
    settings: { state: '../var/roost', key: '{ file: @ROOT/swarm.key }' },
  },
  'a link, with different keys in both folders': {
    isLinked: true,
    files: { 'repo/swarm.key': OTHER_KEY },
  },
  'a link, with a key for each member': {
    isLinked: true,
    settings: { key: '{ file: ./keys/%id.key }' },
    files: { 'swarm.key': null, 'keys/r1.key': KEY, 'repo/keys/r2.key': OTHER_KEY },
  },
  'a link, with a password and a board file in both folders': {
    isLinked: true,
    settings: {
      broker: '{ passwordFile: ./%id.pw }',
      robots: wired('port: ./tty, file: ./uno.yaml'),
    },
    files: {
      ...{ 'r1.pw': 'one\n', 'uno.yaml': UNO },
      ...{ 'repo/r1.pw': 'two\n', 'repo/uno.yaml': UNO, 'repo/swarm.key': KEY },
    },
  },
  'a link, with a program': {
    isLinked: true,
    settings: { robots: '[{ id: r1, board: { program: [./drive], leaveMs: 900 } }]' },
    files: { 'repo/swarm.key': KEY },
  },

  'state below ~': withSetting('state', '~/roost-state'),
  'state below $HOME': withSetting('state', '$HOME/roost-state'),
  'state below ~ by --set': { set: ['state=~/roost-state'] },
  'a key below ~': keyAt('~/swarm.key'),
  'a password below ~': password('secret\n', '~/pw'),
  'a board file below ~': {
    settings: { robots: wired('port: /dev/ttyACM0, file: ~/uno.yaml') },
    files: { '~/uno.yaml': UNO },
  },
  'a state path of 43 characters': withSetting(
    'state',
    'srv/ubuntu/robots/north-field/roost-state-1',
  ),
  'a key path of 43 characters': keyAt('Secrets/Robots/NorthField/RoostSwarmKey-123'),
  'a key file named after its hash': keyAt('ab'.repeat(32)),
  'a key file named roost-key-1': keyAt('roost-key-1.txt'),
  'a port path of 43 characters': withSetting(
    'robots',
    wired('port: /dev/serial/by-id/usb-Arduino_Uno_12345-if0'),
  ),
  'a no-break space in a path': withSetting('state', './my\u00a0state'),
  'a path in typographic quotes': withSetting('state', '\u201cstate\u201d'),
  'a path with a full-width colon': withSetting('state', './a\uff1ab'),
  'a no-break space in --set': { set: ['state=./my\u00a0state'] },
  'an unknown tag in --set': { set: ['state=!path here'] },
  'the state folder in the environment': { env: { ROOST_STATE: '@ROOT/elsewhere' } },

  'a Windows-1252 comment': { save: (text) => latin1(`# Gew\xe4chshaus\n${text}`) },
  'a Windows-1252 path': { settings: { state: './gew\xe4chshaus' }, save: latin1 },
  'a Windows-1252 comment in a board file': {
    settings: { robots: wired('port: /dev/ttyACM0, file: ./uno.yaml') },
    files: { 'uno.yaml': latin1(`${UNO}# \xb5C\n`) },
  },
  'a NUL in a comment': { save: (text) => `# a\0b\n${text}` },
  'a carriage return in a comment': { save: (text) => `# one\rtwo\n${text}` },
  'brackets in a comment': { save: (text) => `# ${'['.repeat(80)}\n${text}` },
  'a byte order mark and CRLF': { save: (text) => `\ufeff${text.replaceAll('\n', '\r\n')}` },
  'UTF-16': { save: (text) => Buffer.from(`\ufeff${text}`, 'utf16le') },
  'a merge key': withSetting('robots', '[&r { id: r1, board: virtual }, { <<: *r, id: r2 }]'),

  'a passphrase as the key': keyFile('correct horse battery staple 42!'),
  'a passphrase with a line end as the key': keyFile('correct horse battery staple 42\n'),
  'a binary key': keyFile(Buffer.from(HEX, 'hex').map((byte) => byte * 7)),
  'a key in base64': keyFile(`${BASE64}\n`),
  'a key followed by a form feed': keyFile(`${HEX}\f`),
  'a key followed by a Windows-1252 no-break space': keyFile(latin1(`${HEX}\xa0\r\n`)),
  'a key in UTF-16': keyFile(Buffer.from(`\ufeff${HEX}\r\n`, 'utf16le')),

  'a password that ends with a space': password('secret \n'),
  'a password that begins with a tab': password('\tsecret\n'),
  'a password with a no-break space': password('open\u00a0sesame\n'),
  'a password in the URL': url('mqtt://me:p%23ss@hub:1883'),
  'an @ in the query of a WebSocket URL': url('ws://hub:9443/mqtt?user=me@example.org'),
  'an @ in the path of a WebSocket URL': url('wss://hub.example.org:9443/me@site/mqtt'),
  'an @ in the fragment of a URL': url('mqtt://hub:1883#me@home'),

  'a critical level below 1 percent': withSetting('charging', '{ criticalBelow: 0.5 }'),
  'all levels below 1 percent': withSetting(
    'charging',
    '{ criticalBelow: 0.1, requestBelow: 0.35, chargeTo: 0.9 }',
  ),
  'a long lease': withSetting('timing', '{ profile: lan, leaseMs: 600000 }'),
  'fast virtual robots': withSetting('robots', '[{ id: r1, board: { virtual: { speed: 600 } } }]'),
  'an HC-12': serial('module: hc12'),
  'an HC-12 in FU4 at 9600 baud': serial('module: hc12, mode: FU4, lines: { set: rts }'),
  'a SiK radio at 10 dBm': serial('module: sik, powerDbm: 10'),
  'an E22': serial('module: e22'),
  'an E32 on channel 80': serial('module: e32, channel: 80, lines: { set: rts }'),
  'an XBee': withSetting('radio', '{ serial: { driver: xbee, path: ./radio-%id } }'),
};

/** Writes a setup into the empty folder `root`, and returns the path of its swarm file. */
export function writeSetup(root: string, setup: Setup): string {
  const { settings, save = (text) => text, isLinked } = setup;
  const text = Object.entries({ ...USUAL, ...settings })
    .filter(([, value]) => value !== null)
    .map(([name, value]) => `${name}: ${value}\n`.replaceAll('@ROOT', root))
    .join('');
  const files = { 'swarm.key': KEY, ...setup.files };
  const swarm = { [isLinked ? 'repo/swarm.yaml' : 'swarm.yaml']: save(text) };
  for (const [name, content] of Object.entries({ ...files, ...swarm })) {
    if (content === null) continue;
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content, { mode: 0o600 });
  }
  if (isLinked) symlinkSync('repo/swarm.yaml', join(root, 'swarm.yaml'));
  return join(root, 'swarm.yaml');
}

/** What the code in `checkout` makes of a setup for robot r1, with the parent of `root` as `@BASE`. Throws if it refuses. */
export async function resolveSetup(checkout: string, root: string, setup: Setup) {
  const [{ loadSwarm }, { loadKeyFile }, { memberCredentials }, { parseBrokerUrl }] =
    await Promise.all(
      ['config/load', 'settings/key', 'mqtt/broker-access', 'settings/broker-url'].map((name) =>
        importFrom(checkout, `firmware/${name}.ts`),
      ),
    );
  const env = JSON.parse(JSON.stringify(setup.env ?? {}).replaceAll('@ROOT', root));
  const config = loadSwarm(join(root, 'swarm.yaml'), { member: 'r1', set: setup.set, env });
  const { file, zone, state, key, timing, charging } = config;
  // This also runs the code of the releases, which had a single link.
  const radio = 'radio' in config ? (config.radio as (typeof config.links)[0]) : config.links[0]!;
  const { kind, port, folder, file: boardFile } = config.boards.get('r1');
  const resolved = {
    ...{ file, zone, state, key, radio, timing, charging },
    keyBytes: Buffer.from(loadKeyFile(config, 'r1', env).ring.keys[0].key).toString('hex'),
    credentials: memberCredentials(config, 'r1', env),
    broker: radio.mqtt && parseBrokerUrl(radio.mqtt),
    board: { kind, port, folder, file: boardFile?.replace(checkout, '@CHECKOUT') },
  };
  return JSON.parse(JSON.stringify(resolved).replaceAll(dirname(root), '@BASE'));
}
