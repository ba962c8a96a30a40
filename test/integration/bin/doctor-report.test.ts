/** `roost doctor --report` on a board whose logs contain every secret that it has. */

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type RunScript, runLocally } from '../../../tools/doctor/report/machine.ts';
import { collectReport } from '../../../tools/doctor/report/report.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { writeTree } from '../../support/file-tree.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type SshBoard, startSshBoard } from '../../support/ssh-server.ts';

const folder = scratchFolder();
const RELEASE = 'opt/roost/current/release/bin/roost';
const KEY = Buffer.alloc(32, 'i\xa6\x9a', 'latin1');
let board: SshBoard;

/** Secrets start with "hush". They look like words, so only their source reveals them. */
const planted = (port: number, root: string) => ({
  'etc/roost/swarm.yaml': `swarm: farm
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "ws://127.0.0.1:${port}/mqtt?x=hush-query" }
broker: { user: "%id", passwordFile: ./logins/%id }
notify:
  - http://127.0.0.1:${port}/hush-topic
  - urlFile: ./target
  - command: "./alarm.sh -u me:hush-command"
robots:
  - { id: r1, board: { program: [python3, drive.py, --pin, hush-argument] } }
  - { id: r2, board: { ros2: "ws://me:hush-ros@127.0.0.1:${port}" } }
pads: [{ id: p1, board: virtual }]
`,
  'etc/roost/swarm.key': `${KEY.toString('hex')}\n`,
  'etc/roost/swarm.master': `roost-master-1 ${'hush-master'.padEnd(43, 'x')} sum=1\n`,
  'etc/roost/release.key': '-----BEGIN PRIVATE KEY-----\nhush-release\n-----END PRIVATE KEY-----\n',
  'etc/roost/logins/r1': 'hush1\n',
  'etc/roost/logins/monitor': 'hush-monitor\r\n',
  'etc/roost/target': `http://127.0.0.1:${port}/hush-webhook\n`,
  'etc/roost/app/.env': 'CLOUD="hush-dotenv"\n',
  'etc/roost/member.env': `ROOST_ROLE=robot\nROOST_ID=r1\nMAPS=hush-variable\nROOST_MONITOR_OPTIONS=--tokens ${root}/srv/people\n`,
  'srv/people': 'anna hush-access-anna\nben hush-access-of-ben\n',
  'var/lib/roost/r1.keys': `roost-key-1 swarm=farm key=2,${'hush-rotated'.padEnd(43, 'x')},0,\n`,
  'opt/roost/previous/etc/swarm.yaml': 'radio: { mqtt: "mqtt://me:hush-old@127.0.0.1" }\n',
  'etc/NetworkManager/system-connections/my barn.nmconnection': '[wifi-security]\npsk=hush-wifi\n',
  'etc/netplan/50-cloud-init.yaml': '      password: "hush-netplan"\n',
  'etc/systemd/system/roost-robot.service.d/override.conf':
    'Environment="ROOST_BROKER_PASSWORD=hush-unit"\n',
});

beforeAll(async () => {
  board = await startSshBoard(folder);
  const files = planted(await freePort(), board.root);
  const secrets = Object.values(files)
    .join('\n')
    .match(/hush[\w-]+/g)!;
  const leaks = [...secrets, KEY.toString('hex'), KEY.toString('base64')]
    .map((one) => `saw ${one} here\n`)
    .join('');
  writeTree(board.root, {
    ...files,
    [RELEASE]: `#!/bin/sh\nexec '${ROOST}' "$@"\n`,
    journal: leaks,
    'var/lib/roost/evidence.log': `2026-05-01T10:00:00Z a+1s alarm hush-wifi\n2026-05-01T10:00:00Z b+1s start\n${leaks}`,
    'boot/firmware/config.txt': '# hush-comment\ndtparam=i2c_arm=on\n',
    'etc/unrelated': 'hush-linked\n',
  });
  symlinkSync(join(board.root, 'etc/unrelated'), join(board.root, 'var/lib/roost/evidence.log.1'));
  board.program('journalctl', 'cat "$ROOST_ROOT/journal"');
  for (const name of ['systemctl', 'nmcli', 'timedatectl']) board.program(name, 'exit 1');
});
afterAll(() => board.stop());

const doctor = (...args: string[]) =>
  roostHere(['doctor', ...args], {
    cwd: folder,
    env: {
      ROOST_SSH: board.client,
      ...(!args.includes('--ssh') && {
        ROOST_ROOT: board.root,
        PATH: `${folder}/bin:${process.env.PATH}`,
      }),
    },
  });

async function report(...args: string[]) {
  const path = join(folder, 'report.tgz');
  const { code, stdout, stderr } = await doctor('--report', path, ...args);
  expect(code, stderr).toBe(0);
  const all = gunzipSync(readFileSync(path)).toString() + stdout + stderr;
  expect(all.match(/hush.*/g)).toBeNull();
  for (const encoding of ['hex', 'base64url'] as const)
    expect(all).not.toContain(KEY.toString(encoding));
  const read = (name: string) =>
    execFileSync('tar', ['-xzOf', path, `roost-report/${name}`]).toString();
  return { read, rows: JSON.parse(read('doctor.json')).rows };
}

const row = (check: string, status: string) => expect.objectContaining({ check, status });

test.each([
  ['on the board', () => []],
  [
    'with a given swarm file',
    () => ['-c', 'root/etc/roost/swarm.yaml', '--set', `state=${board.root}/var/lib/roost`],
  ],
  ['over SSH', () => ['--ssh', board.address]],
])('a report %s has the facts and no secret', async (_, args) => {
  const { read, rows } = await report(...args());
  expect(rows).toEqual(expect.arrayContaining([row('swarm', 'ok'), row('evidence', 'warn')]));
  for (const log of ['roost', 'network', 'kernel', 'evidence'])
    expect(read(`${log}.log`)).toContain('saw REDACTED here');
  expect(read('swarm.yaml')).toMatch(/ws:\/\/127\.0\.0\.1.*python3 drive\.py REDACTED/s);
  expect(read('config.txt')).toContain('i2c_arm=on');
  expect(read('system.txt')).toContain('ROOST_ID=r1');
});

test.each([
  'key=hush-typed',
  'broker.pasword=hush-typed',
  'radio.mqtt=hush-typed',
  'key.file=hush-typed',
])('the error about %s does not reveal the value', async (override) => {
  await report('-c', 'root/etc/roost/swarm.yaml', '--set', override);
});

test('a board whose release does not start still gives its logs', async () => {
  writeTree(board.root, { [RELEASE]: '#!/bin/sh\necho crashed with hush-wifi >&2; exit 1\n' });
  const { read, rows } = await report('--ssh', board.address);
  expect(rows).toEqual([row('release', 'fail')]);
  expect(read('roost.log')).toContain('saw');
});

test('the logs are left out if a password is unreadable', async () => {
  const { root } = board;
  // Root can read every file, so the refusal is injected.
  const run: RunScript = async (script, args) =>
    (await runLocally(`PATH=${folder}/bin:$PATH; ${script}`, args)).replace(
      /(logins\/r1\0)[^\0]+/,
      '$1-',
    );
  const paths = { root, swarmFile: `${root}/etc/roost/swarm.yaml`, state: `${root}/var/lib/roost` };
  const { archive, notes } = await collectReport({ ...paths, run, rows: [], set: [], env: {} });
  expect(notes).toEqual([expect.stringContaining('logins/r1')]);
  expect(gunzipSync(archive).toString()).not.toContain('hush');
});

test('a swarm file with a syntax error does not reveal its secrets', async () => {
  const text = readFileSync(join(board.root, 'etc/roost/swarm.yaml'), 'utf8');
  writeTree(board.root, { 'etc/roost/broken.yaml': text.replace('farm', '"farm') });
  const { rows } = await report('-c', 'root/etc/roost/broken.yaml');
  expect(rows).toContainEqual(row('swarm', 'fail'));
});

test('bad arguments and an unreachable board write nothing', async () => {
  expect((await doctor('--ssh', board.address)).code).toBe(2);
  for (const path of ['missing/report.tgz', 'root', 'root/etc/roost/swarm.yaml'])
    expect((await doctor('--report', path)).code).toBe(3);
  await board.stop();
  expect((await doctor('--report', 'none.tgz', '--ssh', board.address)).code).toBe(4);
  expect(existsSync(join(folder, 'none.tgz'))).toBe(false);
});
