// One swarm file for many zones: what comes out of it, and all that is said of a wrong one.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm, loadZones } from '../../../firmware/config/load.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { complaints } from './complaint.ts';

const { complaint, folder } = complaints();

const file = join(folder, 'swarm.yaml');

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

test('forty zones that are alike are one line each', () => {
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

test('a zone has what is its own, and all else from the swarm', () => {
  const west = load(TWO, { set: ['zone=west'] });
  expect(west.roster.robots.map(({ id }) => id)).toEqual(['r4', 'r08', 'r09', 'r10', 'r11']);
  expect(west.roster.pads).toEqual([{ id: 'west-p1', guard: 'controller' }]);
  expect([west.timing.leaseMs, load(TWO, { member: 'r2' }).timing.leaseMs]).toEqual([3000, 2000]);
});

test('a member is enough to say which zone is meant', () => {
  expect(load(TWO, { member: 'r10' }).zone).toBe('west');
  expect(load(TWO, { member: 'east-p1' }).zone).toBe('east');
  expect(
    load(TWO, { member: 'r10', set: ['robots.r10.board.virtual.speed=7'] }).boards.get('r10'),
  ).toMatchObject({ speed: 7 });
});

test('a file of one zone may have ranges, and name its zone', () => {
  const one = load(
    'swarm: s\nzone: z\nkey: { file: "%zone" }\nradio: { mqtt: mqtt://h }\n' +
      'robots: [{ ids: r1..64, board: virtual }]\npads: [{ id: p, board: virtual }]\n',
  );
  expect([one.roster.robots.length, one.key]).toEqual([64, { file: join(folder, 'z') }]);
});

describe('what is wrong is told with its place', () => {
  const about = (from: string | RegExp, to: string, set: string[] = []) =>
    complaint(TWO.replace(from, to), set);

  test('which of them is meant', () => {
    expect(complaint(TWO)).toMatchInlineSnapshot(`
      "
      swarm.yaml: it has 2 zones, and this is about one; say which one: --set zone=east
      "
    `);
    expect(complaint(TWO, ['zone=est'])).toMatchInlineSnapshot(`
      "
      --set zone=est: swarm.yaml has no such zone; did you mean 'east'?
      "
    `);
    expect(normalize(thrownBy(() => load(TWO, { member: 'r12' })))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/swarm.yaml: there is no member 'r12' in any of its 2 zones; did you mean 'r1'?"`,
    );
    expect(normalize(thrownBy(() => load(TWO, { member: 'nobody' })))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/swarm.yaml: there is no member 'nobody' in any of its 2 zones; look at what roost check says"`,
    );
  });

  test('in a zone', () => {
    expect(about('timing: { l', 'timin: { l', ['zone=west'])).toMatchInlineSnapshot(`
      "
      swarm.yaml:10:5: unknown key 'timin'; did you mean 'timing'?
      "
    `);
    expect(about('leaseMs: 3000', 'leaseMs: 30', ['zone=west'])).toMatchInlineSnapshot(`
      "
      swarm.yaml has 3 problems
        swarm.yaml:10:24: a lease of 30 ms is shorter than four slots of 25 ms; it would end before it could be renewed: make leaseMs at least 100
        swarm.yaml:10:24: a lease of 30 ms is too short for a robot that takes 500 ms to leave the pad; make leaseMs more than 1000
        swarm.yaml:10:24: a lease of 30 ms is not longer than a beat of 300 ms; make leaseMs several times beatMs
      "
    `);
    expect(about('  west:', '  we st:', ['zone=we st'])).toMatchInlineSnapshot(`
      "
      swarm.yaml has 2 problems
        swarm.yaml:5:14: pads.0.id is text 'we st-p1'; use 1 to 32 letters, digits, - or _
        swarm.yaml:9:3: zone is text 'we st'; use 1 to 32 letters, digits, - or _
      "
    `);
    expect(about('r08..11', 'r1..3')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:16: r1 of zone west is in zone east too; give it an id of its own, for instance with %zone in it, which stands for the zone's name; a robot that only passes through is a visitor: true
      "
    `);
    expect(
      about('ids: r08..11,', 'id: r1, visitor: true, rank: 3,', ['zone=west']),
    ).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:34: a visitor never leads; leave out rank
      "
    `);
    expect(
      about('ids: r08..11,', 'id: r1, visitor: true, added: true,', ['zone=west']),
    ).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:34: a visitor is never added to the zone; leave out added
      "
    `);
    expect(about('ids: r08..11,', 'id: east-p1, visitor: true,')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:15: east-p1 visits zone west, and is a pad of zone east; give the robot another id
      "
    `);
    expect(
      about('r08..11, board: virtual', 'r08..11, board: virtul', ['zone=west']),
    ).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:32: robots.1.board is text 'virtul'; did you mean 'virtual'?
      "
    `);
  });

  test('in ranges', () => {
    expect(about('r08..11', 'r8-11')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:16: ids is text 'r8-11'; write the first id and the last number, as r1..50
      "
    `);
    expect(about('r08..11', 'r11..8')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:16: ids is text 'r11..8'; write the first id and the last number, as r1..50
      "
    `);
    expect(about('r08..11', 'r1..999999999')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:16: 'r1..999999999' are too many members; write the first id and the last number, as r1..50
      "
    `);
    expect(about('ids: r08..11', 'ids: r08..11, rank: 3')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:16: these robots would share a rank; leave out rank, or write them apart
      "
    `);
    expect(about('ids: r08..11', 'ids: r08..11, id: r3')).toMatchInlineSnapshot(`
      "
      swarm.yaml:13:16: there is an id as well; keep id or ids
      "
    `);
    expect(about('r08..11', 'r100..164', ['zone=west'])).toMatchInlineSnapshot(`
      "
      swarm.yaml:12:7: there are 66 robots; a zone has 64 at most, so make several of it
      "
    `);
  });

  test('in the zones as such', () => {
    expect(about(/zones:.*/s, 'zones: [east, west]')).toMatchInlineSnapshot(`
      "
      swarm.yaml:6:8: zones is a list, not a mapping; write for instance zones: { east: {}, west: {} }
      "
    `);
    expect(about(/zones:.*/s, 'zones: {}')).toMatchInlineSnapshot(`
      "
      swarm.yaml:6:8: zones is empty; write for instance zones: { east: {}, west: {} }
      "
    `);
    expect(about(/zones:.*/s, 'zones: { east: 3 }')).toMatchInlineSnapshot(`
      "
      swarm.yaml:6:16: zones.east is the number 3, not a mapping; write east: {}, or what is its own
      "
    `);
    expect(about('timing: lan', 'zone: east')).toMatchInlineSnapshot(`
      "
      swarm.yaml:4:1: there are zones as well; keep one of the two
      "
    `);
    expect(about('timing: {', 'swarm: {')).toMatchInlineSnapshot(`
      "
      swarm.yaml:10:5: a zone has no swarm of its own; write it for the whole swarm, or leave it out
      "
    `);
  });

  test('what holds for all is wrong once', () => {
    writeFileSync(file, FORTY.replace('%zone.local', '').replace('speed: 600', 'speed: -1'));
    expect(normalize(thrownBy(() => loadZones(file, { env: {} })))).toMatchInlineSnapshot(`
      "ConfigError: <scratch>/swarm.yaml has 2 problems
        <scratch>/swarm.yaml:3:16: radio.mqtt: the broker's URL names no host; write it like mqtt://HOST:1883, with mqtts:, ws: or wss: for the other ways
        <scratch>/swarm.yaml:4:60: robots.0.board.virtual.speed is the number -1; it must be above 0"
    `);
  });
});
