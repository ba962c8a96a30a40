/** The swarm file of any release's `roost init` loads, and keeps what it states. */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadSwarm } from '../../firmware/config/index.ts';
import { scratchFolder } from '../support/scratch.ts';
import type { Folder } from './init.ts';
import { RELEASES } from './releases.ts';

const scratch = scratchFolder();

describe.each(RELEASES)('the files of release $name', (release) => {
  const folders: Record<string, Folder> = JSON.parse(release.unpacked('init.json.br').toString());

  test('include those of the default options and of a shuttle', () => {
    expect(Object.keys(folders)).toEqual(expect.arrayContaining(['', '--board uno']));
  });

  test.each(Object.entries(folders))('load after roost init %s', (_, files) => {
    const folder = mkdtempSync(join(scratch, 'init-'));
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const { swarm, zone, robots, pads, charging = {} } = parse(files['swarm.yaml']!);
    const stated = (members: Record<string, unknown>[], key: string) =>
      members.map((member) => ({ id: member.id, ...(key in member && { [key]: member[key] }) }));

    const config = loadSwarm(join(folder, 'swarm.yaml'), { env: {} });

    const roster = { robots: stated(robots, 'rank'), pads: stated(pads, 'guard') };
    expect(config).toMatchObject({ swarm, zone, roster, charging });
  });
});
