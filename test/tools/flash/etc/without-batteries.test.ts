import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadZones, robotCharging, writeNewKey } from '../../../../firmware/config/index.ts';
import { etcFilesOf, SWARM_FILE } from '../../../../tools/flash/etc/etc-files.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();
writeNewKey(join(folder, 'swarm.key'));

const HEAD = `swarm:   lab # odd spacing
key: {file: ./swarm.key}
radio: { mqtt: "mqtt://hub" }
pads: [{ id: p1, board: virtual }]
`;

function flashed(text: string, set: string[] = [], id = 'r1') {
  const config = join(folder, 'swarm.yaml');
  writeFileSync(config, text);
  const { files, digest, fixedDigest } = etcFilesOf({ config, set, id, env: {} });
  const copy = files.find(({ path }) => path === SWARM_FILE)!.content.toString();
  return { copy, digest, fixedDigest };
}

/** Each «part» is optional, and @ is a value. */
const LAYOUTS = [
  `«battery: @ # measured\n»${HEAD}zone: main
robots:
  - { id: r1«, battery: @», board: virtual }
  - { «battery: @, »id: r2, board: virtual }
  - { id: r3, board: virtual«, battery: @» }
  - «battery: @\n    »id: r4
    board: virtual
  - id: r5
«    battery:\n      log: a.csv\n      cells: 3\n»    board: virtual
  - id: r6
    board: virtual
«    battery:\n»`,
  `${HEAD}zone: main\nrobots: [{ id: r1, board: virtual }]\nnotify: https://example.org/x\n«battery: @»`,
  `${HEAD}zone: main\nrobots: [{ ids: r1..3, board: virtual«, battery: @» }]\n«battery: @»`,
  `${HEAD}«battery: @\n»zones:
  east: { robots: [{ id: r1, board: virtual }]«, battery: @» }
  west:
    pads: [{ id: p2, board: virtual }]
    robots: [{ id: r2, board: virtual }, { id: r1, board: virtual, visitor: true«, battery: @» }]`,
];
const VALUES = ['turtlebot4', '"no such, log.csv"', '{ log: a.csv, cells: 3 }', '50', '[x]'];

test.each(LAYOUTS)(
  'a board gets the same files with any battery as with none (%#)',
  async (layout) => {
    const values = fc.iterator(fc.option(fc.constantFrom(...VALUES)), {
      minLength: Number.POSITIVE_INFINITY,
    });
    await fc.assert(
      fc.property(values, fc.constantFrom('\n', '\r\n'), (stream, newline) => {
        const template = layout.replaceAll('\n', newline);
        const text = template.replace(/«(.*?)»/gs, (_, part: string) => {
          const { value } = stream.next();
          return value === null ? '' : part.replace('@', value!);
        });
        expect(flashed(text)).toEqual(flashed(template.replace(/«.*?»/gs, '')));
      }),
      { numRuns: 10, seed: 1 },
    );
  },
);

test('a battery from --set does not reach the board', () => {
  const text = `${HEAD}zone: main\nrobots: [{ id: r1, board: virtual }]`;
  expect(flashed(text, ['battery.rest=1', 'robots.r1.battery=rover'])).toEqual(flashed(text));
  const robots = 'robots=[{ id: r1, board: virtual, battery: rover }]';
  expect(flashed(text, [robots]).copy).not.toContain('battery');
});

test.each([
  '[{ id: r1, <<: { board: virtual, battery: rover } }]',
  '[{ id: r1, board: virtual, battery: &kind rover, name: *kind }]',
])('a battery is removed from %s', (robots) => {
  const { copy } = flashed(`${HEAD}zone: main\nrobots: ${robots}`);
  expect(copy).toContain('board: virtual');
  expect(copy).not.toMatch(/battery|\*kind/);
});

const MEASURED = 'missing.csv,gauge=voltage,charge=90.5m,measured=true';
const REAL = '{ program: [rover] }';
const TWO = `${HEAD}zone: main\nrobots: [{ ids: r1..2, board: ${REAL} }]\n`;

// biome-ignore format: one case per line
test.each([
  ['the file', 'r1', `${TWO}battery: ${MEASURED}`, []],
  ['--set', 'r1', TWO, [`robots.r1.battery=${MEASURED}`]],
  ['identical robots', 'robot', `${HEAD}zone: main\nrobots: { count: 2, board: ${REAL} }\nbattery: ${MEASURED}`, []],
  ["a visitor's zones", 'r1', `${LAYOUTS[3]!.replace(/«.*?»/gs, '').replaceAll('r1, board: virtual', `r1, board: ${REAL}`)}\nbattery: ${MEASURED}`, []],
])('the measured battery of %s reaches the board', (_, id, text, set) => {
  const { copy } = flashed(text, set, id);
  const config = join(folder, 'swarm.yaml');
  expect(copy).not.toContain('missing.csv');
  writeFileSync(config, copy);
  for (const zone of loadZones(config, { env: {} })) {
    const charging = robotCharging(zone, zone.anonymous ? 'robot-2' : id);
    expect(charging.battery).toEqual({ gauge: 'voltage', chargeMs: 5_430_000 });
  }
});

test('a measured battery restarts only the robots whose values change', () => {
  const set = [`robots.r1.battery=${MEASURED}`];
  expect(flashed(TWO, set).fixedDigest).not.toBe(flashed(TWO).fixedDigest);
  expect(flashed(TWO, [`${set[0]},work=1h`])).toEqual(flashed(TWO, set));
  expect(flashed(TWO, set, 'r2')).toEqual(flashed(TWO, [], 'r2'));
  expect(flashed(TWO, [`battery=${MEASURED}`], 'p1')).toEqual(flashed(TWO, [], 'p1'));
});
