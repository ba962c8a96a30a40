/** What a release accepted is a warning at most. test/released/setups.test.ts checks that its meaning stays. */

import { mkdtempSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { loadKey, secretText } from '../../../firmware/settings/key.ts';
import { formatKeyFile } from '../../../firmware/settings/key-text.ts';
import { checkedZones, warningsOf } from '../../../tools/doctor/checked-swarm.ts';
import { newMasterText } from '../../../tools/keys/master.ts';
import { SETUPS, type Setup, writeSetup } from '../../released/setups.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = realpathSync(scratchFolder());
const HEX = '5a6b7c8d'.repeat(8);

/** The warnings of `roost check`, or its error. */
function check(setup: Setup): string {
  const root = mkdtempSync(join(folder, 'site-'));
  const plain = (text: string) =>
    text.replaceAll(`${root}/`, '').replaceAll(`${homedir()}/`, 'HOME/');
  try {
    return plain(
      checkedZones(writeSetup(root, setup), setup.set ?? [])
        .flatMap(warningsOf)
        .join('\n'),
    );
  } catch (error) {
    return `error: ${plain((error as Error).message)}`;
  }
}

const withBoard = (board: string, files = {}): Setup => ({
  settings: { robots: `[{ id: r1, board: ${board} }]` },
  files,
});
const withPlugs = (second: string): Setup => ({
  settings: {
    pads: `[{ id: p1, board: { plug: shelly, topic: barn } }, { id: p2, board: { plug: shelly, ${second} } }]`,
  },
});
const withPlugLease = (timing: string): Setup => ({
  settings: {
    robots: '[{ id: r1, board: { socket: ./r1.sock, leaveMs: 900 } }]',
    pads: '[{ id: p1, board: { plug: tasmota, topic: barn } }]',
    timing,
  },
});
const withZone = (name: string): Setup => ({ settings: { zone: null, zones: `{ ${name}: {} }` } });

test.each<[string, Setup]>([
  ...[
    'state below ~',
    'state below ~ by --set',
    'a key below ~',
    'a no-break space in a path',
    'a no-break space in --set',
    'a path in typographic quotes',
    'a Windows-1252 path',
    'a passphrase as the key',
    'a password that ends with a space',
    'a password with a no-break space',
    'an @ in the fragment of a URL',
    'a SiK radio at 10 dBm',
    'an E32 on channel 80',
    'a link, with different keys in both folders',
  ].map((name): [string, Setup] => [name, SETUPS[name]!]),
  ['two pads on one outlet', withPlugs('topic: barn')],
  ['a short lease for a plug', withPlugLease('lan')],
  ['a command line as one word', withBoard('{ program: [python3 ./drive.py] }')],
  ['a program that does not exist', withBoard('{ program: [./drive] }')],
  ['a script that does not exist', withBoard('{ program: [node, ./drive.js] }')],
  ['a socket that is a file', withBoard('{ socket: ./drive.py }', { 'drive.py': '' })],
  ['a robot named __proto__', { settings: { robots: '[{ id: __proto__, board: virtual }]' } }],
  ['a pad named toString', { settings: { pads: '[{ id: toString, board: virtual }]' } }],
  [
    'a corridor named hasOwnProperty',
    {
      settings: {
        pads: '[{ id: a1, board: virtual, through: [hasOwnProperty] }]',
        corridors: '[{ id: hasOwnProperty }]',
      },
    },
  ],
  ['a zone named constructor', withZone('constructor')],
])('warns about %s', (_, setup) => {
  const warnings = check(setup);
  expect(warnings).toMatch(/^(?!error)./);
  expect(warnings).toMatchSnapshot();
});

test.each<[string, Setup]>([
  ...[
    'the usual one',
    'a Windows-1252 comment',
    'a state path of 43 characters',
    'a key path of 43 characters',
    'a link, with the key beside the link',
  ].map((name): [string, Setup] => [name, SETUPS[name]!]),
  ['two outlets of one plug', withPlugs('topic: barn, outlet: 2')],
  ['a lease of 10 s for a plug', withPlugLease('{ leaseMs: 10000 }')],
  ['a script that exists', withBoard('{ program: [node, ./drive.js] }', { 'drive.js': '' })],
  ['a zone number in quotes', withZone('"01"')],
  ['a plain zone number', withZone('1')],
])('does not warn about %s', (_, setup) => {
  expect(check(setup)).toBe('');
});

test.each<[string, Setup]>([
  ['a key in place of its path', { settings: { key: `{ file: "${HEX}" }` } }],
  ['a missing key below ~', { settings: { key: '{ file: ~/swarm.key }' } }],
  ['a key path in typographic quotes', { settings: { key: '{ file: \u201cswarm.key\u201d }' } }],
  ['a key followed by a semicolon', { files: { 'swarm.key': `${HEX};\n` } }],
  ['a key after a variable name', { files: { 'swarm.key': `KEY=${HEX}\n` } }],
  ['half a key', { files: { 'swarm.key': HEX.slice(32) } }],
  ['a no-break space in a name', { settings: { zone: 'north\u00a0field' } }],
  [
    'a fraction that contradicts the other levels',
    { settings: { charging: '{ requestBelow: 0.35 }' } },
  ],
  [
    'a decimal comma in a place',
    { settings: { pads: '[{ id: p1, board: virtual, place: [4, 2,5] }]' } },
  ],
])('still refuses %s, and names the cause', (_, setup) => {
  const error = check(setup);
  expect(error).toMatch(/^error/);
  expect(error).not.toContain(HEX.slice(32));
  expect(error).toMatchSnapshot();
});

describe.each([
  ['wrapped by xxd', `${HEX.slice(0, 60)}\n${HEX.slice(60)}\n`],
  ['wrapped by a mail program', `${HEX.slice(0, 32)} \r\n  ${HEX.slice(32)}\r\n`],
  ['printed by od', `${HEX.replace(/../g, ' $&').replace(/.{48}/g, '$&\n')}`],
  ['in quotes', `"${HEX}"\n`],
  ['with a zero-width space', `\u200b${HEX}`],
  ['in wrapped base64', Buffer.from(HEX, 'hex').toString('base64').replace(/.{20}/g, '$&\n')],
])('a key %s is the same key', (_, text) => {
  const hex = (key: Uint8Array) => Buffer.from(key).toString('hex');

  test('in a file', () => {
    const file = writeSetup(mkdtempSync(join(folder, 'site-')), { files: { 'swarm.key': text } });
    expect(hex(loadKey(loadSwarm(file, { env: {} })))).toBe(HEX);
  });

  test('in the environment', () => {
    expect(hex(loadKey({ key: { env: 'KEY' } }, { KEY: text }))).toBe(HEX);
  });
});

test('a key file or a master key may be wrapped anywhere', async () => {
  const key = Buffer.from(HEX, 'hex');
  const keys = [{ id: 1, key, overlapMs: 0, revoked: [] }];
  const keyFile = formatKeyFile({
    ...{ swarm: 'key', zone: 'sum', member: 'r1', kek: key, readmitted: new Map() },
    ring: { namespace: key.subarray(0, 2), keys, sendingId: 1 },
  });
  const lines = fc.constantFrom(keyFile, newMasterText().trim());
  await fc.assert(
    fc.property(lines, fc.integer({ min: 20, max: 80 }), fc.boolean(), (line, width, trims) => {
      const parts = line.match(new RegExp(`.{1,${width}}`, 'g'))!;
      const wrapped = parts.map((part) => `${trims ? part.trim() : part}\r\n`).join('');
      expect(secretText(Buffer.from(wrapped))).toBe(line);
    }),
  );
});
