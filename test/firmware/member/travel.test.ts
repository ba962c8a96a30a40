// Where a robot is that travels between zones: its disk knows, before anybody is told that it goes.

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { Travel } from '../../../firmware/member/travel.ts';
import { memoryFolder } from '../../../firmware/settings/shared-id.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const file = join(folder, 'swarm.yaml');
const known = join(folder, 'state/r1.zone');

const TEXT = `swarm: orchard
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://hub" }
pads: [{ id: "%zone-p1", board: virtual }]
zones:
  west: { robots: [{ id: r9, board: virtual }, { id: r1, visitor: true, board: virtual }] }
  east: { robots: [{ id: r1, board: virtual }] }
  north: { robots: [{ id: r5, board: virtual }] }
`;

function travel(): Travel {
  const load = (zone?: string) => loadSwarm(file, { env: {}, member: 'r1', zone });
  return new Travel({ config: load(), self: 0 }, async (zone) => load(zone));
}

beforeEach(() => {
  writeFileSync(file, TEXT);
  mkdirSync(join(folder, 'state'), { recursive: true });
  rmSync(known, { force: true });
});

test('a robot starts in its home zone, travels on command, and stays after a power cut', async () => {
  const robot = travel();
  expect(await robot.resume()).toBeNull();
  expect(robot.current.config.zone).toBe('east');
  expect(await robot.prepare('west')).toBeNull();
  expect(readFileSync(known, 'utf8')).toBe('west\n');
  expect(robot.current.config.zone).toBe('east');
  robot.go();
  const { config, self } = robot.current;
  expect([config.zone, self]).toEqual(['west', 2]);
  expect(memoryFolder(config, self)).toBe(join(folder, 'state/west'));

  const again = travel();
  expect(await again.resume()).toBeNull();
  expect(again.current.config.zone).toBe('west');
  expect(await again.prepare('east')).toBeNull();
  again.go();
  expect(memoryFolder(again.current.config, again.current.self)).toBe(join(folder, 'state'));
});

test('a robot stays in its zone if the target zone is unknown or has no slot for it', async () => {
  const robot = travel();
  const refused = async (zone: string) => (await robot.prepare(zone))?.replaceAll(`${folder}/`, '');
  expect(await refused('east')).toMatchInlineSnapshot(`"r1 is already in zone east"`);
  expect(await refused('nort')).toMatchInlineSnapshot(
    `"swarm.yaml: unknown zone 'nort'; did you mean 'north'?"`,
  );
  expect(await refused('north')).toMatchInlineSnapshot(
    `"swarm.yaml: unknown robot 'r1'; did you mean 'r5'? (robots: r5; pads: north-p1)"`,
  );
  robot.go();
  expect(robot.current.config.zone).toBe('east');
  expect(() => readFileSync(known)).toThrow('ENOENT');
  writeFileSync(
    file,
    'swarm: orchard\nzone: east\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://hub" }\nrobots: [{ id: r1, board: virtual }]\npads: [{ id: p1, board: virtual }]\n',
  );
  expect(await refused('west')).toMatchInlineSnapshot(
    `"swarm.yaml: cannot select zone 'west', because the file has no zones setting; for example, use zones: { east: {}, west: {} }"`,
  );
});

test('a robot whose zone was removed starts in its home zone, and reports that', async () => {
  writeFileSync(known, 'south\n');
  const robot = travel();
  expect(normalize(await robot.resume())).toMatchInlineSnapshot(
    `"cannot return to the previous zone south, starting in zone east instead: <scratch>/swarm.yaml: unknown zone 'south'; use one of: west, east, north"`,
  );
  expect(robot.current.config.zone).toBe('east');
  robot.forget();
  expect(await robot.resume()).toBeNull();
});
