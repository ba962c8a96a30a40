/** The doctor listens to the radio module of a member, on a port of the virtual ether. */

import { join } from 'node:path';
import { describe, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { listeningRow } from '../../../tools/doctor/radio-echo.ts';
import { roost } from '../../bin/run-roost.ts';
import { type Swarm, withSwarm } from './swarm.ts';

const options = { robots: 2, serial: 'driver: transparent', timing: 'hc12' };

async function doctor(swarm: Swarm, ...args: string[]) {
  const { code, stdout } = await roost(['doctor', '--json', '-c', 'swarm.yaml', ...args], {
    cwd: swarm.folder,
  });
  const rows: { check: string; status: string; detail: string }[] = JSON.parse(stdout).rows;
  const { status, detail } = rows.find(({ check }) => check === 'radio')!;
  return { code, status, detail };
}

/** The row's text for a working module that has received these frames. */
async function detailFor(swarm: Swarm, member: string | null, rejectedFrames = 0): Promise<string> {
  const heard = { isUp: true, linkError: null, notices: [], member, rejectedFrames };
  return (await listeningRow(loadSwarm(swarm.file), 'r1', heard)).detail;
}

// The doctor listens for its full period when it hears no member, so these run side by side.
describe.concurrent('the radio row', () => {
  test('warns if no other member runs, and fails if the module is unplugged', async ({
    expect,
  }) => {
    await withSwarm({ name: 'doctor-alone', ...options }, async (swarm) => {
      const silent = await doctor(swarm, '--as', 'r1');
      expect(silent).toMatchObject({ code: 0, status: 'warn' });
      expect(silent.detail).toBe(await detailFor(swarm, null));

      await swarm.ether.send('unplug r1');
      const unplugged = await doctor(swarm, '--as', 'r1');
      expect(unplugged).toMatchObject({
        code: 4,
        status: 'fail',
        detail: expect.stringContaining('ports/r1'),
      });
    });
  });

  test('passes on a frame of the swarm, warns of another key, and fails on a port in use', async ({
    expect,
  }) => {
    await withSwarm({ name: 'doctor-radio', ...options }, async (swarm) => {
      for (const id of ['p1', 'r2']) swarm.start(id);
      for (const id of ['p1', 'r2'])
        await swarm.line(`${id} boots`, ({ from, event }) => from === id && event === 'boot', 0);
      const heard = await doctor(swarm, '--as', 'r1');
      expect(heard).toMatchObject({ code: 0, status: 'ok' });
      expect([await detailFor(swarm, 'p1'), await detailFor(swarm, 'r2')]).toContain(heard.detail);

      // Under another key all the same frames are those of strangers.
      writeNewKey(join(swarm.folder, 'other.key'));
      const other = await doctor(swarm, '--as', 'r1', '--set', 'key.file=./other.key');
      expect(other).toMatchObject({ code: 0, status: 'warn' });
      const count = Number(/\d+/.exec(other.detail));
      expect(count).toBeGreaterThan(0);
      expect(other.detail).toBe(await detailFor(swarm, null, count));

      // The port of a member that runs is taken.
      const taken = await doctor(swarm, '--as', 'r2');
      expect(taken).toMatchObject({
        code: 4,
        status: 'fail',
        detail: expect.stringContaining('ports/r2'),
      });
    });
  });
});
