/** The doctor listens to the radio module of a member, on a port of the virtual ether. */

import { join } from 'node:path';
import { describe, test } from 'vitest';
import { writeNewKey } from '../../../firmware/config/key.ts';
import { roost } from '../../bin/run-roost.ts';
import { stableText } from './stable-text.ts';
import { type Swarm, withSwarm } from './swarm.ts';

const options = { robots: 2, serial: 'driver: transparent', timing: 'hc12' };

async function doctor(swarm: Swarm, ...args: string[]) {
  const { code, stdout } = await roost(['doctor', '--json', '-c', 'swarm.yaml', ...args], {
    cwd: swarm.folder,
  });
  const rows: { check: string; status: string; detail: string }[] = JSON.parse(stdout).rows;
  const { status, detail } = rows.find(({ check }) => check === 'radio')!;
  return { code, status, detail: stableText(detail, { folder: swarm.folder }) };
}

// The doctor listens for its full period when it hears no member, so these run side by side.
describe.concurrent('the radio row', () => {
  test('when no other member runs, and when the module is unplugged', async ({ expect }) => {
    await withSwarm({ name: 'doctor-alone', ...options }, async (swarm) => {
      const untried = await doctor(swarm);
      expect(untried).toMatchObject({ code: 0, status: 'warn' });
      expect(untried.detail).toMatchInlineSnapshot(
        `"the radio module was not tested, because its port depends on the member"`,
      );

      const silent = await doctor(swarm, '--as', 'r1');
      expect(silent).toMatchObject({ code: 0, status: 'warn' });
      expect(silent.detail).toMatchInlineSnapshot(
        `"the module is responding, but received no frames in 15 s"`,
      );

      await swarm.ether.send('unplug r1');
      const unplugged = await doctor(swarm, '--as', 'r1');
      expect(unplugged).toMatchObject({
        code: 4,
        status: 'fail',
        detail: expect.stringContaining('ports/r1'),
      });
    });
  });

  test('beside running members', async ({ expect }) => {
    await withSwarm({ name: 'doctor-radio', ...options }, async (swarm) => {
      for (const id of ['p1', 'r2']) swarm.start(id);
      for (const id of ['p1', 'r2'])
        await swarm.line(`${id} boots`, ({ from, event }) => from === id && event === 'boot', 0);
      const heard = await doctor(swarm, '--as', 'r1');
      expect(heard).toMatchObject({ code: 0, status: 'ok' });
      expect(heard.detail.replace(/\b(p1|r2)\b/, '<member>')).toMatchInlineSnapshot(
        `"the module is responding, and received a frame from <member>"`,
      );

      // Under another key all the same frames are those of strangers.
      writeNewKey(join(swarm.folder, 'other.key'));
      const other = await doctor(swarm, '--as', 'r1', '--set', 'key.file=./other.key');
      expect(other).toMatchObject({ code: 0, status: 'warn' });
      expect(other.detail.replace(/\d+/, '<count>')).toMatchInlineSnapshot(
        `"the module is responding and received <count> frames, but none with this swarm's key"`,
      );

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
