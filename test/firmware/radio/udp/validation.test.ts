import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadZones } from '../../../../firmware/config/load.ts';
import { complaints, withLines } from '../../config/complaint.ts';

const { about, errorOf, folder } = complaints();

function load(changes: Readonly<Record<string, string>>) {
  const file = join(folder, 'udp.yaml');
  writeFileSync(file, withLines(changes));
  return loadZones(file, { env: {} });
}

const ROBOTS = 'r1: "10.0.0.1:7440", r2: "10.0.0.2:7440"';

describe('a UDP link', () => {
  test('slows the timing of a large zone, and keeps the lease when robots are added', () => {
    const timingOf = (first: number, added: number) => {
      const robots = Array.from({ length: first + added }, (_, index) => ({
        ...{ id: `r${index + 1}`, board: 'virtual' },
        ...(index >= first && { added: true }),
      }));
      const lines = {
        radio: 'radio: { udp: "%id.test:7440" }',
        robots: `robots: ${JSON.stringify(robots)}`,
      };
      return load(lines)[0]!.timing;
    };
    expect(timingOf(5, 0)).toMatchObject({ beatMs: 300, staggerMs: 0, leaseMs: 2000 });
    expect(timingOf(30, 0)).toMatchObject({ beatMs: 640, staggerMs: 32, leaseMs: 3600 });
    expect(timingOf(30, 10)).toMatchObject({ beatMs: 800, staggerMs: 40, leaseMs: 3600 });
  });

  test.each([
    '7440',
    '"%id.test"',
    '"udp://me:secret@%id.test:7440"',
    '"239.0.0.1:7440"',
    '"127.0.0.1:7440"',
    '"%id.localhost:7440"',
    `{ ${ROBOTS} }`,
    `{ ${ROBOTS}, p2: "10.0.0.3:7440" }`,
    `{ ${ROBOTS}, p1: "10.0.0.3:7440", hub: "10.0.0.4:7440" }`,
    `{ ${ROBOTS}, p1: "[::ffff:10.0.0.1]:7440" }`,
    `{ ${ROBOTS}, p1: "localhost:7440" }`,
    `{ ${ROBOTS}, p1: "fd00::3:7440" }`,
    `{ ${ROBOTS}, p1: 7440 }`,
  ])('is refused with udp: %s', (udp) => {
    const message = about(`radio: { udp: ${udp} }`);
    expect(message).not.toMatch(/^nothing|secret/);
    expect(message).toMatchSnapshot();
  });

  test('is located by its position in a list', () => {
    expect(about('radio: [{ mqtt: "mqtt://localhost" }, { udp: "%id.test" }]')).toContain(
      'radio.1.udp',
    );
  });

  test.each([
    ['an id that is no host name', 'robots: [{ id: r_1, board: virtual }]'],
    ['identical robots', 'robots: 3'],
  ])('is refused with %s', (_, robots) => {
    const message = errorOf({ radio: 'radio: { udp: "%id.test:7440" }', robots });
    expect(message).not.toBe('nothing');
    expect(message).toMatchSnapshot();
  });

  test('needs no address for pads and corridors without a controller', () => {
    const [config] = load({
      radio: `radio: { udp: { ${ROBOTS} } }`,
      pads: 'pads: [{ id: p1, board: virtual, guard: robots }]',
    });
    expect(config!.links).toEqual([{ udp: { r1: '10.0.0.1:7440', r2: '10.0.0.2:7440' } }]);
    const radio = `radio: { udp: { ${ROBOTS}, p1: "10.0.0.3:7440" } }`;
    const pads = 'pads: [{ id: p1, board: virtual, through: [way] }]';
    expect(load({ radio, pads, corridors: 'corridors: [{ id: way }]' })).toHaveLength(1);
  });

  test('warns of a privileged port', () => {
    const [config] = load({ radio: 'radio: { udp: "%id.test:744" }' });
    expect(config!.warnings).toEqual([expect.stringContaining('port 744 requires privileges')]);
  });

  test('may list the members of all zones once, including visitors', () => {
    const ids = ['e1', 'w1', 'east-p', 'west-p'];
    const udp = Object.fromEntries(ids.map((id, index) => [id, `127.0.0.1:${7441 + index}`]));
    const zones = load({
      zone: `zones:
  east: { robots: [{ id: e1, board: virtual }] }
  west: { robots: [{ id: w1, board: virtual }, { id: e1, visitor: true, board: virtual }] }`,
      radio: `radio: ${JSON.stringify({ udp })}`,
      robots: '',
      pads: 'pads: [{ id: "%zone-p", board: virtual }]',
    });
    expect(zones.map(({ links }) => Object.keys(links[0]!.udp!))).toEqual([
      ['e1', 'east-p'],
      ['e1', 'w1', 'west-p'],
    ]);
  });
});
