/** End to end: `roost up` runs real member processes on its embedded broker. */

import { expect, test, vi } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { isAlive, MEMBERS, startSwarm, TIMEOUT_MS } from './start-swarm.ts';

const scratch = scratchFolder();

// `until` must time out before the test does, because its error names what is missing.
vi.setConfig({ testTimeout: 2 * TIMEOUT_MS });

test('a robot completes a charge, a killed robot is restarted, and the pad stops last', async () => {
  const { child, output, ended, online, wentOffline, events, waitFor, pidOf } =
    await startSwarm(scratch);
  // A robot leaves with the reason `done` only when its battery has reached the target.
  await waitFor('a robot completes a charge', () =>
    events.some(({ event, reason }) => event === 'exit' && reason === 'done'),
  );

  const killed = pidOf('r1');
  process.kill(killed, 'SIGKILL');
  await waitFor('r1 is back', () => wentOffline.includes('r1') && online.has('r1'));
  expect(pidOf('r1')).not.toBe(killed);
  expect(output.stderr).toMatch(/\br1 .*SIGKILL/);

  const pids = MEMBERS.map(pidOf);
  child.kill('SIGINT');
  expect(await ended).toBe(0);
  await waitFor('all members are offline', () => online.size === 0);
  expect(wentOffline.at(-1)).toBe('p1');
  expect(pids.filter(isAlive)).toEqual([]);
  const summary = JSON.parse(output.stdout);
  expect(summary).toMatchObject({ overlaps: 0, restarts: { r1: 1 } });
  expect(summary.entries).toBeGreaterThan(0);
});
