// A bare Debian becomes a robot over ssh, and is flashed again and again: the real command, sshd, guard, units and release.

import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatBytes } from '../../../src/common/format.ts';
import { type Outcome, ROOST, roost } from '../../bin/run-roost.ts';
import { type RunningProcess, run } from '../../integration/processes/run.ts';
import { variantOf } from '../../support/fake-release.ts';
import { freePort } from '../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { writeKeys } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type Machine, makeMachine } from './machine.ts';
import { poll } from './poll.ts';
import { realRelease } from './release.ts';

const scratch = scratchFolder();
const client = join(scratch, 'ssh');
const padTrace = join(scratch, 'p1.ndjson');
let mosquitto: Mosquitto;
let machine: Machine;
let others: RunningProcess[] = [];

const say = (line: string) => console.log(`flash-ssh: ${line}`);

beforeAll(async () => {
  // A network of its own: members of one id that share one would take each other for a second process.
  machine = makeMachine({ name: 'flashssh', network: 'own', sshPort: 22 });
  const port = await freePort();
  mosquitto = await startMosquitto({ lines: [`listener ${port} 0.0.0.0`] });
  const robot = (id: string) =>
    `  - { id: ${id}, board: { virtual: { speed: 600, battery: 36 } } }\n`;
  writeFileSync(
    join(scratch, 'swarm.yaml'),
    `swarm: orchard\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://${machine.host}:${port}" }\n` +
      `robots:\n${['r1', 'r2', 'r3'].map(robot).join('')}pads:\n  - { id: p1, board: { virtual: {} } }\n`,
  );
  writeKeys(scratch, { master: true });
  const file = join(scratch, 'swarm.yaml');
  await machine.boot();
  others = [
    run('r2', [ROOST, 'robot', 'r2', '-c', file]),
    run('p1', [ROOST, 'pad', 'p1', '-c', file, '--trace', padTrace]),
  ];
  await machine.run('useradd -m -s /bin/bash pi');
  await machine.run('echo "pi ALL=(ALL) NOPASSWD: ALL" > /etc/sudoers.d/pi');
  const key = join(scratch, 'id');
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  const authorize =
    'mkdir -p /home/pi/.ssh; cat > /home/pi/.ssh/authorized_keys; chown -R pi: /home/pi/.ssh';
  await machine.run(authorize, { input: readFileSync(`${key}.pub`, 'utf8') });
  writeFileSync(
    client,
    `#!/bin/sh\nexec ssh -F none -i '${key}' -o IdentitiesOnly=yes -o UserKnownHostsFile='${scratch}/known' ` +
      '-o StrictHostKeyChecking=accept-new "$@"\n',
  );
  chmodSync(client, 0o755);
});

afterAll(async () => {
  for (const child of others) child.signal('SIGKILL');
  await mosquitto?.dispose();
});

async function flash(...argv: string[]): Promise<Outcome & { seconds: string }> {
  const beganMs = performance.now();
  const all = [
    'flash',
    'r1',
    '-c',
    join(scratch, 'swarm.yaml'),
    '--ssh',
    `pi@${machine.address}`,
    ...argv,
  ];
  const outcome = await roost(all, { env: { ROOST_SSH: client } });
  return { ...outcome, seconds: ((performance.now() - beganMs) / 1000).toFixed(1) };
}

const status = async () => JSON.parse((await flash('--status', '--json')).stdout);

test('a bare board is flashed and updated over SSH, and rolls back a bad build', async () => {
  const { tree, deb } = await realRelease();
  const { folder, id } = tree;

  const first = await flash('--image', deb, '--json');
  expect(first.code, first.stderr).toBe(0);
  const report = JSON.parse(first.stdout);
  expect(report).toMatchObject({
    verdict: 'good',
    release: id,
    before: null,
    health: { id: 'r1', store: 'ok' },
  });
  expect(report.health.radio).toMatch(/up|joined/);
  say(`bare Debian to running in ${first.seconds} s, ${formatBytes(report.bytesSent)} sent`);
  expect(await machine.run('systemctl is-active roost-robot')).toBe('active');
  expect(await machine.run('stat -L -c "%a %U" /etc/roost/swarm.key')).toBe('600 roost');
  expect(await machine.run('ls /tmp')).not.toContain('roost-guard');
  await poll('the pad admits r1', () =>
    /"event":"admit".*"robot":"r1"/.test(readFileSync(padTrace, 'utf8')),
  );

  const same = await flash('--image', deb, '--json');
  expect(JSON.parse(same.stdout)).toMatchObject({ verdict: 'unchanged', bytesSent: 0 });
  say(`nothing new: ${same.seconds} s`);

  const next = variantOf(folder, join(scratch, 'next'), (at) =>
    writeFileSync(join(at, 'LICENSES'), 'another text\n'),
  );
  const update = await flash('--image', next, '--json');
  expect(update.code, update.stderr).toBe(0);
  const second = JSON.parse(update.stdout);
  expect(second).toMatchObject({ verdict: 'good', filesSent: 2, health: { radio: 'joined' } });
  expect(second.bytesSent).toBeLessThan(100_000);
  say(`an update of one file: ${update.seconds} s, ${formatBytes(second.bytesSent)} sent`);

  const bad = variantOf(folder, join(scratch, 'bad'), (at) => {
    const program = '#!/bin/sh\n[ "$1" = check ] && exit\necho "no such pin" >&2\nexit 7\n';
    writeFileSync(join(at, 'bin/roost'), program);
  });
  const taken = await flash('--image', bad);
  expect(taken.code, taken.stderr).toBe(5);
  expect(taken.stderr).toContain(second.release);
  expect(taken.stderr).toMatch(/\b7\b.*no such pin/s);
  say(`a build that ends at start was taken back in ${taken.seconds} s`);
  const hasJoined = async () =>
    (await machine.exec('grep radio=joined /run/roost/health')).code === 0;
  await poll('the previous release joins', hasJoined);
  expect(await status()).toMatchObject({
    current: { release: second.release },
    health: { radio: 'joined' },
  });

  const back = await flash('--rollback', '--json');
  expect(back.code, back.stderr).toBe(0);
  expect(JSON.parse(back.stdout)).toMatchObject({ release: id, before: second.release });
  say(`back by hand in ${back.seconds} s`);

  await machine.run('mkdir -p /opt/roost && mount -t tmpfs -o size=40m tmpfs /opt/roost');
  const full = await flash('--image', deb);
  await machine.run('umount /opt/roost');
  expect(full.code).toBe(3);
  expect(full.stderr).toMatch(/\d MB\b.*\d MB\b/);
});
