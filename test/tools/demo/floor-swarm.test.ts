/** The manual gives the floor's results as those of the settings of `roost init`. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { Floor, usualLayout } from '../../../sim/floor/index.ts';
import { floorSwarmFile } from '../../../tools/demo/floor-stage.ts';
import { PROGRAM_LEAVE_MS } from '../../../tools/init/new-swarm.ts';
import { roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

function settingsIn(file: string) {
  const { timing, charging, queue, roster } = loadSwarm(file, { env: {} });
  return { timing, charging, queue, pads: roster.pads, robots: roster.robots.map(({ id }) => id) };
}

test.each(['controller', 'robots'] as const)(
  'the floor has the settings of init --guard %s',
  async (guard) => {
    const cwd = mkdtempSync(join(scratch, 'site'));
    const [file, url] = [join(cwd, 'swarm.yaml'), 'mqtt://broker.test'];
    await roost(`init --robots 5 --pads 2 --board program --guard ${guard}`.split(' '), { cwd });
    const expected = settingsIn(file);
    const floor = await Floor.open({ layout: usualLayout(5, 2), seed: 1, speed: 1 }, cwd);
    floor.close();
    const leaveMs = PROGRAM_LEAVE_MS.real;
    writeFileSync(file, floorSwarmFile(floor, { command: 'true', leaveMs, guard, url }));
    expect(settingsIn(file)).toEqual(expected);
  },
);
