/** The machines that other tests use: they boot, run commands, lose power, and leave nothing behind. */

import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { makeMachine } from './machine.ts';

const scratch = scratchFolder();

test('a machine runs commands before and after its boot, and a power cut loses unsynced files', async () => {
  const left = join(tmpdir(), 'roost-machine-4194305-left');
  writeFileSync(left, '');
  const machine = makeMachine({ name: 'r7', diskMegabytes: 1000 });
  // What a killed test left is removed by the next.
  expect(readdirSync(tmpdir())).not.toContain('roost-machine-4194305-left');
  expect(await machine.run('cat /etc/hostname')).toBe('r7');
  await machine.boot();
  expect(await machine.run('hostname; systemctl is-active dbus')).toBe('r7\nactive');
  expect(await machine.exec('echo out; echo err >&2; exit 7')).toEqual({
    code: 7,
    stdout: 'out\n',
    stderr: 'err\n',
  });
  await expect(machine.run('false')).rejects.toThrow('r7: false ended with 1');
  expect(await machine.run('tr a-z A-Z', { input: 'by standard input' })).toBe('BY STANDARD INPUT');
  writeFileSync(join(scratch, 'note'), 'copied');
  machine.copyIn(join(scratch, 'note'), '/root/note');
  expect(await machine.run('cat /root/note')).toBe('copied');

  await machine.run('echo 1 >/root/synced; sync -f /root/synced; echo 2 >/root/unsynced');
  await machine.powerCut();
  await machine.boot();
  expect(await machine.run('ls /root')).toBe('note\nsynced');
  await machine.dispose();
  expect(existsSync(machine.folder)).toBe(false);
});

test('stopping a service on one machine leaves it running on another', async () => {
  const [first, second] = [makeMachine(), makeMachine()];
  for (const machine of [first, second]) {
    await machine.boot();
    await machine.run('systemd-run --unit=nap -p Type=exec sleep infinity');
  }
  const pid = await second.run('systemctl show --value -p MainPID nap');
  expect(await second.run('cat /sys/fs/cgroup/system.slice/nap.service/cgroup.procs')).toBe(pid);
  await first.run('systemctl kill --signal=KILL nap; systemctl stop nap; true');
  expect((await second.exec(`kill -0 ${pid}`)).code).toBe(0);
});
