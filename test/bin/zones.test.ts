// What commands make of a swarm file with several zones.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm, loadZones } from '../../firmware/config/load.ts';
import { newKeyText } from '../../firmware/settings/key.ts';
import { telemetryUrls } from '../../firmware/telemetry/telemetry-url.ts';
import { newFold } from '../../monitor/host/new-fold.ts';
import { brokerUsers } from '../../tools/broker/mosquitto/users.ts';
import { zonesSummary } from '../../tools/check/summary.ts';
import { etcFilesOf } from '../../tools/flash/etc/etc-files.ts';
import { scratchFolder } from '../support/scratch.ts';

const folder = scratchFolder();
const file = join(folder, 'swarm.yaml');
const TEXT = `swarm: orchard
key: { file: ../swarm.key }
radio: { mqtt: "mqtt://hub" }
telemetry: { mqtt: "mqtt://hub" }
robots: [{ ids: "%zone-r1..3", board: virtual }]
pads: [{ id: "%zone-p1", board: virtual }]
zones:
  east:
  west: { timing: { leaseMs: 3000 } }
`;

function zonesOf(text: string = TEXT) {
  writeFileSync(file, text);
  return loadZones(file, { env: {} });
}

test('check prints a line for each zone, and its warnings', () => {
  const [east, west] = zonesOf(TEXT.replace('../', './'));
  const text = zonesSummary([east!, { ...west!, warnings: ['it rains'] }]);
  expect(text.replaceAll(`${folder}/`, '')).toMatchInlineSnapshot(`
    "swarm.yaml is valid: swarm orchard, 6 robots and 2 pads in 2 zones
      east  east-r1 ... east-r3 (3)  east-p1  mqtt://hub:1883
      west  west-r1 ... west-r3 (3)  west-p1  mqtt://hub:1883
    For the details of one zone, add --set zone=NAME
    warning: several zones share the key file swarm.key, but roost rotate gives each zone a separate key; before the first rotation, set key: { file: ./%zone.key } and copy the file for each zone
    warning: zone west: it rains
    "
  `);
});

/** A courier is at home nowhere, and r1 of the east goes to the west now and then. */
const TRAVELLED = TEXT.replace(
  'board: virtual }]\npads',
  'board: virtual }, { id: courier, visitor: true, board: virtual }]\npads',
).replace(
  'west: {',
  'west: { robots: [{ ids: "west-r1..3", board: virtual }, { id: courier, visitor: true, board: virtual }, { id: east-r1, visitor: true, board: virtual }],',
);

test('a traveling robot counts once, and has the radio of each of its zones', () => {
  const zones = zonesOf(TRAVELLED);
  const text = zonesSummary(zones);
  expect(text.split('\n').slice(0, 3).join('\n').replace(`${folder}/`, '')).toMatchInlineSnapshot(`
    "swarm.yaml is valid: swarm orchard, 7 robots and 2 pads in 2 zones
      east  east-r1 ... east-r3 (3), visited by courier                  east-p1  mqtt://hub:1883
      west  west-r1 ... west-r3 (3), visited by courier ... east-r1 (2)  west-p1  mqtt://hub:1883"
  `);
  const users = brokerUsers(zones).filter(({ id }) =>
    ['courier', 'east-r1', 'east-r2'].includes(id),
  );
  const radios = users.map(({ id, rights }) => [
    id,
    rights.filter(([, topic]) => topic.includes('/radio/')).length,
  ]);
  expect(radios).toEqual([
    ['east-r1', 2],
    ['east-r2', 1],
    ['courier', 2],
  ]);
  // Where it is it shows itself; nobody misses it elsewhere.
  expect(Object.keys(newFold(zones).fold.view().robots)).toHaveLength(6);
});

test("a traveling robot's board gets the files of all its zones", () => {
  zonesOf(TRAVELLED.replace('../swarm.key', './%zone.key'));
  for (const zone of ['east', 'west'])
    writeFileSync(join(folder, `${zone}.key`), newKeyText(), { mode: 0o600 });
  const filesOf = (id: string, set: string[] = []) =>
    etcFilesOf({ config: file, set, id, env: {} });
  const { files, moved } = filesOf('east-r1', ['zone=east', 'state=./memory']);
  expect(files.map(({ path }) => path)).toEqual([
    'east/east.key',
    'swarm.yaml',
    'west/west.key',
    'member.env',
  ]);
  expect(moved).toMatchInlineSnapshot(`
    [
      "setting zones.east.key.file to ./east/east.key in the board's copy of the swarm file",
      "setting zones.west.key.file to ./west/west.key in the board's copy of the swarm file",
    ]
  `);
  const there = join(folder, 'board.yaml');
  writeFileSync(there, files.find(({ path }) => path === 'swarm.yaml')!.content);
  const home = loadSwarm(there, { env: {}, member: 'east-r1' });
  expect(home).toMatchObject({ zone: 'east', key: { file: join(folder, 'east/east.key') } });
  const west = loadSwarm(there, { env: {}, member: 'east-r1', zone: 'west' });
  expect(west.roster.later?.map(({ id, visitor }) => [id, visitor])).toEqual([
    ['courier', true],
    ['east-r1', true],
  ]);
  expect([west.timing.leaseMs, west.state]).toEqual([3000, join(folder, 'memory')]);
  // All others know of their own zone alone.
  expect(filesOf('east-r2').files.map(({ path }) => path)).toEqual([
    'east.key',
    'swarm.yaml',
    'member.env',
  ]);
});

test('the monitor expects the members of all zones, and requires one broker', () => {
  const { fold } = newFold(zonesOf());
  const { robots, pads, zones } = fold.view();
  expect([robots, pads, zones].map((part) => Object.keys(part).length)).toEqual([6, 2, 2]);
  const apart = TEXT.replace(
    'telemetry: { mqtt: "mqtt://hub" }',
    'telemetry: { mqtt: "mqtt://%zone" }',
  );
  expect(() => telemetryUrls(zonesOf(apart))).toThrow('--set zone=NAME');
  expect(telemetryUrls(zonesOf())).toEqual(['mqtt://hub']);
});

test('a member may use the radio topic of its zone, and the administrator those of all zones', () => {
  const radios = new Map(
    brokerUsers(zonesOf()).map(({ id, rights }) => [
      id,
      rights.map(([, topic]) => topic).filter((topic) => topic.includes('/radio/')),
    ]),
  );
  expect(radios.get('east-r2')).toEqual(['roost/orchard/radio/east']);
  expect(radios.get('west-p1')).toEqual(['roost/orchard/radio/west']);
  expect(radios.get('administrator')).toEqual([
    'roost/orchard/radio/east',
    'roost/orchard/radio/west',
  ]);
  expect(radios.get('viewer')).toEqual([]);
});

test('a board is given the file of its own zone', () => {
  const here = zonesOf().find(({ zone }) => zone === 'west')!;
  const { files } = etcFilesOf({
    ...{ config: file, set: ['robots.west-r2.board.virtual.speed=7'], id: 'west-r2' },
    env: { ROOST_KEY: newKeyText().trim() },
  });
  const sent = files.find(({ path }) => path === 'swarm.yaml')!;
  const there = join(folder, 'there.yaml');
  writeFileSync(there, sent.content);
  const { boards, key, roster, timing, zone } = loadSwarm(there, { env: {} });
  expect({ roster, timing, zone }).toEqual({
    roster: here.roster,
    timing: here.timing,
    zone: 'west',
  });
  expect(boards.get('west-r2')).toMatchObject({ speed: 7 });
  expect(key).toEqual({ file: join(folder, 'files/swarm.key') });
});
