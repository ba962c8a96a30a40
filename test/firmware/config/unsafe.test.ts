/** Settings that would cause a collision or an empty battery are refused wherever they are written. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openRobot } from '../../../firmware/body/index.ts';
import { loadSwarm, writeNewKey } from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { turtlebotEntry } from '../../../tools/init/turtlebot4.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { withLines } from './complaint.ts';

const folder = scratchFolder();
const empty = scratchFolder();
const file = join(folder, 'swarm.yaml');
const flash = (id: string) => () => etcFilesOf({ config: file, set: [], id, env: {} });

function refusedPaths(load: () => unknown): string[] {
  try {
    load();
    return [];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.problems.map(({ path }) => path);
  }
}

function refusedWith(lines: Record<string, string>, set: string[] = []): string[] {
  writeFileSync(file, withLines(lines));
  return refusedPaths(() => loadSwarm(file, { set, env: {} }));
}

describe('a level between 0 and 1', () => {
  const WINDOW_LEVELS = ['requestBelow', 'topUpBelow', 'chargeTo'];

  test.each([...WINDOW_LEVELS, 'criticalBelow', 'emptyAt'])('is refused as %s', (name) => {
    const level = `{ ${name}: 0.3 }`;
    const inScenario = (text: string) => refusedPaths(() => parseScenario(text, 'day.yaml'));
    expect([
      refusedWith({ charging: `charging: ${level}` }),
      refusedWith({}, [`charging.${name}=0.3`]),
      refusedWith({ robots: `robots: [{ id: r1, board: virtual, charging: ${level} }]` }),
      inScenario(`charging: ${level}`),
      inScenario(`fleet: [{ robot: r1, charging: ${level} }]`),
    ]).toEqual(['', '', 'robots.0.', '', 'fleet.0.'].map((at) => [`${at}charging.${name}`]));
  });

  test.each(WINDOW_LEVELS)("is refused as a window's %s", (name) => {
    const charging = `charging: { schedule: [{ from: "01:00", to: "02:00", ${name}: 0.3 }] }`;
    const paths = [`charging.schedule.0.${name}`];
    expect(refusedWith({ charging })).toEqual(paths);
    expect(refusedPaths(() => parseScenario(charging, 'day.yaml'))).toEqual(paths);
  });

  test('is refused although the levels agree with each other', () => {
    const charging = 'charging: { requestBelow: 0.3, chargeTo: 0.9, criticalBelow: 0.1 }';
    expect(refusedWith({ charging })).toHaveLength(3);
  });

  test.each([
    ['plan', '--robots=2', '--pads=1', '--set=charging.criticalBelow=0.1'],
    ['sim', '--set', 'charging.criticalBelow=0.1'],
    ['sim', '--battery', 'emptyAt=0.1'],
  ])('is refused by roost %s %s', async (...args) => {
    const { code, stderr } = await roostHere(args, { cwd: empty });
    expect([code === 0, stderr]).toEqual([false, expect.stringContaining('use 10')]);
  });

  test('differs from 0, 1 and 12.5, which are levels', () => {
    const charging = 'charging: { topUpBelow: 0, criticalBelow: 1, requestBelow: 12.5 }';
    expect(refusedWith({ charging })).toEqual([]);
  });
});

describe('a shuttle that shares its pad', () => {
  const SHUTTLE = '{ johnny-five: firmata, port: ./%id.port }';

  test.each([
    ['other shuttles', 'r1', `[{ ids: r1..3, board: ${SHUTTLE} }]`],
    ['a program', 'r1', `[{ id: r1, board: ${SHUTTLE} }, { id: r2, board: { socket: ./r2 } }]`],
    ['identical robots', 'robot', `{ count: 3, board: ${SHUTTLE} }`],
  ])('with %s neither starts nor is flashed, but the file loads', async (_, id, robots) => {
    const key = `${id}-${robots.length}.key`;
    writeNewKey(join(folder, key));
    const lines = { key: `key: { file: ./${key} }`, robots: `robots: ${robots}` };
    expect(refusedWith(lines)).toEqual([]);
    const config = loadSwarm(file, { env: {} });
    const context = { config, self: 0, clock: { nowMs: () => 0 }, onNotice: () => {} };
    await expect(openRobot(context, () => {})).rejects.toThrow(/cannot steer/);
    expect(flash(id)).toThrow(/cannot steer/);
    expect(flash('p1')).not.toThrow();
  });
});

describe('a ROS 2 robot with the dock poses of init', () => {
  function write(name: string, entry: string): void {
    writeNewKey(join(folder, name));
    const pads = 'pads: [{ ids: p1..2, board: virtual }]';
    const lines = { key: `key: { file: ./${name} }`, robots: `robots:\n${entry}`, pads };
    expect(refusedWith(lines)).toEqual([]);
  }
  const ENTRY = turtlebotEntry(1, 2);
  const WITH_P1 = ENTRY.replace('p1: { x: 0,', 'p1: { x: 0.001,');

  test.each([
    ['p1', ENTRY],
    ['p2', WITH_P1],
  ])('neither starts nor is flashed until %s is recorded', async (pad, entry) => {
    write(`${pad}.key`, entry);
    expect(flash('r1')).toThrow(`--record ${pad}`);
    expect(flash('p1')).not.toThrow();
    const config = loadSwarm(file, { env: {} });
    const onBoard = () => expect.unreachable('the driver was opened');
    const context = { config, self: 0, clock: { nowMs: () => 0 }, onNotice: () => {}, onBoard };
    await expect(openRobot(context, () => {})).rejects.toThrow(`--record ${pad}`);
  });

  test.each([
    ['has recorded both', WITH_P1.replace('p2: { x: 0,', 'p2: { x: 3,')],
    ['uses only the recorded one', `${WITH_P1}\n    pads: [p1]`],
  ])('is flashed if it %s', (name, entry) => {
    write(`${name.length}.key`, entry);
    expect(flash('r1')).not.toThrow();
  });
});
