/** Where the library refuses to join. */

import { afterEach, expect, test, vi } from 'vitest';
import { joinSwarm, joinSwarmAsPad, runRobot } from '../../../bin/index.ts';

const options = { config: 'swarm.yaml', id: 'r1' };
const motors = { driveTo() {}, backOff() {}, stop() {}, battery: () => 80 };
const STARTS = {
  joinSwarm: () => joinSwarm(options),
  joinSwarmAsPad: () => joinSwarmAsPad(options),
  runRobot: () => runRobot(motors, options),
};

afterEach(() => vi.restoreAllMocks());

test.each(Object.entries(STARTS))('%s fails unless Roost has started it', async (_, start) => {
  await expect(start()).rejects.toMatchObject({ code: 'ERR_ROOST_NOT_STARTED' });
});

test('that error gives the fix', async () => {
  await expect(joinSwarm()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: joinSwarm works only in a program that Roost has started; set board: { program: [node, ./SCRIPT] } in the swarm file, where SCRIPT imports joinSwarm from 'roost', and run roost up]`,
  );
});

test.each(Object.entries(STARTS))('%s refuses Node.js 24', async (_, start) => {
  vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node: '24.24.0' });
  await expect(start()).rejects.toThrow('Roost requires Node.js 26 or later (found 24.24.0)');
});
