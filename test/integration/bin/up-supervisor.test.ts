import { expect, test, vi } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { isAlive, MEMBERS, startSwarm, TIMEOUT_MS } from '../../tools/up/start-swarm.ts';

const scratch = scratchFolder();

// `until` must time out before the test does, because its error names what is missing.
vi.setConfig({ testTimeout: 2 * TIMEOUT_MS });

test('a second roost up is refused, and no member outlives a killed one', async () => {
  const { cwd, child, pidOf } = await startSwarm(scratch);
  const pids = MEMBERS.map(pidOf);
  const second = await roostHere(['up', 'r1'], { cwd });
  expect(second.code).toBe(3);
  expect(second.stderr).toMatch(new RegExp(`\\br1\\b.*\\b${pids[0]}\\b`));
  child.kill('SIGKILL');
  await until('all members have exited', () => !pids.some(isAlive), TIMEOUT_MS);
});
