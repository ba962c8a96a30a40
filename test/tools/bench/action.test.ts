/** What `roost bench` refuses before it opens a board. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
writeFileSync(
  join(scratch, 'swarm.yaml'),
  `swarm: bench
zone: main
key: { env: ROOST_KEY }
radio: { mqtt: "mqtt://hub" }
robots:
  - { id: r1, board: { johnny-five: firmata, port: ./uno } }
  - { id: r2, board: virtual }
pads: [{ id: p1, board: virtual }]
`,
);

test.each([
  ['r2', 3],
  ['r9', 3],
  ['r1 relay close', 2],
  ['r1 stop', 2],
  ['r1 --save', 2],
  ['r1 dock', 2],
  ['r1 dock --yes', 2],
  ['r1 dock --without-turn r2', 2],
  ['r1 --ssh read', 2],
])('roost bench %s is refused with exit code %i', async (line, expected) => {
  vi.stubEnv('ROOST_SSH', 'false');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { code, stdout, stderr } = await roostHere(['bench', ...line.split(' ')], { cwd: scratch });
  expect(stderr).toMatchSnapshot();
  expect([code, stdout]).toEqual([expected, '']);
});
