// One swarm file for many zones: what comes out of it, and all that is said of a wrong one.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm, loadZones } from '../../../firmware/config/load.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { complaints } from './complaint.ts';

const { complaint, folder, file } = complaints();

const FORTY = `swarm: orchard
key: { file: ./keys/%zone.key }
radio: { mqtt: "mqtt://%zone.local" }
robots: [{ ids: "%zone-r1..50", board: { virtual: { speed: 600 } } }]
pads: [{ ids: "%zone-p1..3", board: virtual }]
zones:
${Array.from({ length: 40 }, (_, index) => `  hall-${index + 1}:\n`).join('')}`;

const TWO = `swarm: orchard
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://localhost" }
timing: lan
pads: [{ id: "%zone-p1", board: virtual }]
zones:
  east:
    robots: [{ ids: r1..3, board: virtual }]
  west:
    timing: { leaseMs: 3000 }
    robots:
      - { id: r4, rank: 9, board: virtual }
      - { ids: r08..11, board: virtual }
`;

function load(text: string, options: object = {}) {
  writeFileSync(file, text);
  return loadSwarm(file, { env: {}, ...options });
}

test('forty identical zones need only one line each', () => {
  writeFileSync(file, FORTY);
  const zones = loadZones(file, { env: {} });
  expect(zones.map(({ zone }) => zone)).toEqual(
    Array.from({ length: 40 }, (_, index) => `hall-${index + 1}`),
  );
  const members = zones.flatMap(({ roster }) => [...roster.robots, ...roster.pads]);
  expect(new Set(members.map(({ id }) => id)).size).toBe(40 * 53);
  expect(zones[6]).toMatchObject({
    key: { file: join(folder, 'keys/hall-7.key') },
    links: [{ mqtt: 'mqtt://hall-7.local' }],
  });
  expect(zones[6]!.roster.robots[49]!.id).toBe('hall-7-r50');
  expect(zones[6]!.boards.get('hall-7-r50')).toMatchObject({ speed: 600 });
});

test('a zone inherits every swarm setting that it does not override', () => {
  const west = load(TWO, { set: ['zone=west'] });
  expect(west.roster.robots.map(({ id }) => id)).toEqual(['r4', 'r08', 'r09', 'r10', 'r11']);
  expect(west.roster.pads).toEqual([{ id: 'west-p1', guard: 'controller' }]);
  expect([west.timing.leaseMs, load(TWO, { member: 'r2' }).timing.leaseMs]).toEqual([3000, 2000]);
});

test('a member ID is enough to select its zone', () => {
  expect(load(TWO, { member: 'r10' }).zone).toBe('west');
  expect(load(TWO, { member: 'east-p1' }).zone).toBe('east');
  expect(
    load(TWO, { member: 'r10', set: ['robots.r10.board.virtual.speed=7'] }).boards.get('r10'),
  ).toMatchObject({ speed: 7 });
});

test('a single-zone file can use ranges and name its zone', () => {
  const one = load(
    'swarm: s\nzone: z\nkey: { file: "%zone" }\nradio: { mqtt: mqtt://h }\n' +
      'robots: [{ ids: r1..64, board: virtual }]\npads: [{ id: p, board: virtual }]\n',
  );
  expect([one.roster.robots.length, one.key]).toEqual([64, { file: join(folder, 'z') }]);
});

describe('errors are reported with their location', () => {
  test('for a missing or invalid zone selection', () => {
    expect(complaint(TWO)).toMatchInlineSnapshot(
      `"swarm.yaml: this command works on one zone, but the file has 2; select one, for example with --set zone=east"`,
    );
    expect(complaint(TWO, ['zone=est'])).toMatchInlineSnapshot(
      `"--set zone=est: zone not found in swarm.yaml; did you mean 'east'?"`,
    );
    expect(normalize(thrownBy(() => load(TWO, { member: 'r12' })))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/swarm.yaml: member 'r12' not found in any of the 2 zones; did you mean 'r1'?"`,
    );
    expect(normalize(thrownBy(() => load(TWO, { member: 'nobody' })))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/swarm.yaml: member 'nobody' not found in any of the 2 zones; run roost check to list the zones and their members"`,
    );
  });

  test.each<[from: string | RegExp, to: string, ...set: string[]]>([
    ['timing: { l', 'timin: { l', 'zone=west'],
    ['leaseMs: 3000', 'leaseMs: 30', 'zone=west'],
    ['  west:', '  we st:', 'zone=we st'],
    ['r08..11', 'r1..3'],
    ['ids: r08..11,', 'id: r1, visitor: true, rank: 3,', 'zone=west'],
    ['ids: r08..11,', 'id: r1, visitor: true, added: true,', 'zone=west'],
    ['ids: r08..11,', 'id: east-p1, visitor: true,'],
    ['r08..11, board: virtual', 'r08..11, board: virtul', 'zone=west'],
    ['r08..11', 'r8-11'],
    ['r08..11', 'r11..8'],
    ['r08..11', 'r1..999999999'],
    ['ids: r08..11', 'ids: r08..11, rank: 3'],
    ['ids: r08..11', 'ids: r08..11, id: r3'],
    ['r08..11', 'r100..164', 'zone=west'],
    [/zones:.*/s, 'zones: [east, west]'],
    [/zones:.*/s, 'zones: {}'],
    [/zones:.*/s, 'zones: { east: 3 }'],
    ['timing: lan', 'zone: east'],
    ['timing: {', 'swarm: {'],
  ])('if %s becomes %s', (from, to, ...set) => {
    expect(complaint(TWO.replace(from, to), set)).toMatchSnapshot();
  });

  test('only once for a setting that all zones share', () => {
    writeFileSync(file, FORTY.replace('%zone.local', '').replace('speed: 600', 'speed: -1'));
    expect(normalize(thrownBy(() => loadZones(file, { env: {} })))).toMatchInlineSnapshot(`
      "ConfigError: <scratch>/swarm.yaml has 2 problems
        <scratch>/swarm.yaml:3:16: radio.mqtt: the broker URL has no host; use the form mqtt://HOST:1883 (or mqtts://, ws:// or wss://)
        <scratch>/swarm.yaml:4:60: robots.0.board.virtual.speed must be greater than 0, but is -1; use a higher value"
    `);
  });
});
