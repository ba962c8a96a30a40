import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { csv } from './synthetic.ts';

const cwd = scratchFolder();

test('plan and three days of sim agree within 3 points on the log of a fuel gauge', async () => {
  writeFileSync(
    join(cwd, 'log.csv'),
    csv('time,percent', (row) => [row.seconds, row.percent]),
  );
  const forecast = async (command: string) => {
    const words = `${command} --robots 2 --pads 2 --battery log.csv --json`.split(' ');
    return JSON.parse((await roostHere(words, { cwd })).stdout);
  };
  const { zones } = await forecast('plan');
  const { robots } = await forecast('sim --for 72h');
  expect(Math.abs(robots[0].workShare - zones[0].workShare)).toBeLessThan(0.03);
});
