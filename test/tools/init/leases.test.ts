/** The leases that `roost init` gives each kind of swarm, as `roost check` shows them. */

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

test.each([
  ['--board uno', 'wifi', 30_000, 180_000],
  ['--board uno-ina219', 'wifi', 30_000, 180_000],
  ['--board pi', 'wifi', 30_000, 180_000],
  ['--board uno --radio hc12', 'hc12', 15_000, 180_000],
  ['--speed 10', 'lan', 2000, 18_000],
  ['--board program --speed 10', 'lan (modified)', 2000, 18_000],
  ['--board program --speed 600', 'lan (modified)', 2000, 2000],
  ['--board program --speed 600 --radio hc12 --guard robots', 'hc12 (modified)', 16_500, 16_500],
])('the leases of %s', async (args, label, leaseMs, dockedLeaseMs) => {
  const cwd = mkdtempSync(join(folder, 'swarm-'));
  const here = (...args: string[]) => roostHere(args, { cwd });
  expect((await here('init', ...args.split(' '))).code).toBe(0);
  const { timing, recoveryMs } = JSON.parse((await here('check', '--json')).stdout);
  expect(timing).toMatchObject({ leaseMs, dockedLeaseMs });
  expect(recoveryMs).toBeGreaterThan(dockedLeaseMs);
  expect((await here('check')).stdout).toContain(`timing     ${label}: heartbeat`);
});
