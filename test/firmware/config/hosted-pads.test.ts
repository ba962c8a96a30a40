// Which board runs an unwired pad, and what follows from that.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { boardOf, loadSwarm, lockText, numberingOf } from '../../../firmware/config/index.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const SHARED = 'ssh: pi@shed.lan';
const PLUG = '{ plug: tasmota, topic: dock }';
const pad = (id: string, more = SHARED, board = 'virtual') =>
  `{ id: ${id}, board: ${board}, ${more} }`;

function load(pads: readonly string[], { udp = '"%host:7440"', more = '', folder = '' } = {}) {
  const text = `swarm: farm
zone: main
key: { file: ./swarm.key }
ssh: pi@%id.lan
radio: [{ udp: ${udp} }, { mqtt: "mqtt://127.0.0.1" }]
robots: [{ id: r1, board: virtual }]
pads: [${pads.join(', ')}]
${more}`;
  return loadSwarm(join(folder || scratch, 'swarm.yaml'), { text, env: {} });
}

test.each([
  ['the first pad', [pad('p1'), pad('p2'), pad('p3')], '', 'p1 p1 p1'],
  ['the hub', [pad('p1'), pad('p2'), pad('p3', '')], 'hub: p2', 'p2 p2 p3'],
  ['the wired pad', [pad('p1'), pad('p2', SHARED, PLUG), pad('p3')], '', 'p2 p2 p2'],
  ['a pad with the same template', [pad('p1', ''), pad('p2', 'ssh: pi@p1.lan')], '', 'p1 p1'],
  ['none behind another port', [pad('p1'), pad('p2', `${SHARED}:2222`)], '', 'p1 p2'],
  ['none without a controller', [pad('p1'), pad('p2', `${SHARED}, guard: robots`)], '', 'p1 p2'],
])('unwired pads with one address run on the board of %s', (_, pads, more, boards) => {
  const config = load(pads, { more });
  expect(config.roster.pads.map(({ id }) => boardOf(config, id)).join(' ')).toBe(boards);
  expect(config.warnings).toBeUndefined();
});

test('a board keeps its name when a new pad is listed first', () => {
  const folder = mkdtempSync(join(scratch, 'deployed-'));
  const members = numberingOf(load([pad('p1')]).roster);
  const lock = lockText({ 'farm/main': { members, files: [], deployed: true } });
  writeFileSync(join(folder, 'members.lock'), lock);
  const config = load([pad('p0'), pad('p1')], { folder, udp: '"%id.lan:7440"' });
  expect(config.hostedPads).toEqual([['p0', 'p1']]);
  expect(config.links[0]!.udp).toMatchObject({ p0: 'p1.lan:7441' });
});

test.each([
  ['a robot', [pad('p1', 'ssh: pi@r1.lan'), pad('p2', 'ssh: pi@r1.lan')], ''],
  ['two wired pads', [pad('p1', SHARED, PLUG), pad('p2', SHARED, PLUG.replace('dock', 'b'))], ''],
  ['a hub and a wired pad', [pad('p1'), pad('p2', SHARED, PLUG)], 'hub: p1'],
])('an address that is shared with %s stays valid, with a warning', (_, pads, more) => {
  const { hostedPads, warnings } = load(pads, { more });
  expect(hostedPads).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('SSH address')]);
});

const NEXT_PORTS = { p1: 'shed.lan:7440', p2: 'shed.lan:7441', p3: 'shed.lan:7442' };

test.each([
  ['"%host:7440"', { r1: 'r1.lan:7440', ...NEXT_PORTS }],
  [
    '"%id.net:7440"',
    { r1: 'r1.net:7440', p1: 'p1.net:7440', p2: 'p1.net:7441', p3: 'p1.net:7442' },
  ],
  [
    '{ r1: "a:1440", p1: "b:1440", p3: "b:1441" }',
    { r1: 'a:1440', p1: 'b:1440', p2: 'b:1442', p3: 'b:1441' },
  ],
  [
    '{ r1: "a:1440", p1: "[fd00::1]:1440" }',
    { r1: 'a:1440', p1: '[fd00::1]:1440', p2: '[fd00::1]:1441', p3: '[fd00::1]:1442' },
  ],
])('with udp: %s, hosted pads take the next free ports of their board', (udp, addresses) => {
  expect(load([pad('p1'), pad('p2'), pad('p3')], { udp }).links[0]!.udp).toEqual(addresses);
});
