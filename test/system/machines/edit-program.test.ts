// An owner edits the program of running robots. The tests share the site and run in order.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { GROUP_WAIT_MS } from '../../../monitor/notify/alarm-tracker.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { poll } from './poll.ts';
import { NOTIFY_URL, useSite } from './site.ts';
import { curlWith, expectHealthy, getJson, linksIn } from './site-monitor.ts';

/** The level stays until a test changes it, and each move leaves a file. */
const STEADY = `

import os, pathlib

_data = pathlib.Path(os.environ["ROOST_DATA"])
_drive_until, charging = drive_until, docked

def battery():
    return 25 if (_data / "low").exists() else 80

def drive_until(drive, is_there):
    if not is_there():
        (_data / f"move-{time.time()}").touch()
    return _drive_until(drive, is_there)
`;

const site = useSite('bookworm');
let link: string;
let motors: string;

const edit = (lines: string) => site.write('motors.py', `${motors}\n${lines}\n`);
const isOnPad = (id: 'r1' | 'r2') => existsSync(join(site.dataFolder(id), 'on-pad'));
const view = () => getJson<SwarmView>(site, link, '/api/state');
const output = async () => (await site.run('roost logs r1 --output')).stdout;

/** Changes if the member restarts, or if its robot moves. */
async function continuity(id: 'r1' | 'r2') {
  const moves = readdirSync(site.dataFolder(id)).filter((name) => name.startsWith('move-'));
  return { moves, pid: await site.board(id).run('systemctl show -p MainPID roost-robot') };
}

test('r1 charges while r2 waits', async () => {
  await site.run('npm install -g ~/roost-*.tgz');
  await site.run('roost init --robots 2 --board program --hub p1 --ssh pi@%id.local');
  site.editSwarmFile(/^#(?= ?notify:)/m, '');
  site.write('notify.url', `${NOTIFY_URL}\n`);
  motors = site.read('motors.py') + STEADY;
  edit('');
  link = linksIn((await site.run('roost flash --all')).stdout)[0]!;
  await site.board('r1').run('touch /var/lib/roost-data/low');
  await poll('r1 docks', () => isOnPad('r1'));
  await site.board('r2').run('touch /var/lib/roost-data/low');
  await poll('r2 waits', async () => (await view()).robots.r2!.phase === 'waiting');
});

test('an edit takes at most five SSH commands, and disturbs neither robot', async () => {
  const before = [await continuity('r1'), await continuity('r2')];
  const { program } = (await view()).robots.r1!.software!;
  edit('print("first edit")');
  expect(await site.countSsh('roost flash r1')).toBeLessThanOrEqual(5);
  await site.run('roost flash --all');
  expect(await output()).toContain('first edit');
  expect([await continuity('r1'), await continuity('r2')]).toEqual(before);
  const { r1, r2 } = (await view()).robots;
  expect([r1!.phase, r2!.phase]).toEqual(['charging', 'waiting']);
  expect(r1!.software!.program).not.toBe(program);
});

test("the hub's page gets the output with its token", async () => {
  const { stdout } = await site.run(`${curlWith(link)} '${new URL('api/output?member=r1', link)}'`);
  expect(stdout).toContain('first edit');
});

test.each(['r1', '--all'])('flash %s changes no board after a syntax error', async (which) => {
  const before = await site.fingerprints('r1', 'r2', 'p1');
  edit('def dock(pad)');
  const { code, stderr } = await site.exec(`roost flash ${which}`);
  expect(stderr).toMatch(/motors\.py", line \d+.*def dock\(pad\).*SyntaxError/s);
  expect(code).toBe(3);
  expect(await site.fingerprints('r1', 'r2', 'p1')).toEqual(before);
});

test('a program that crashes at its start is rolled back while the robot keeps charging', async () => {
  const before = await continuity('r1');
  edit('import wheels');
  const { code, stderr } = await site.exec('roost flash r1');
  expect(stderr).toMatch(/Traceback.*import wheels.*ModuleNotFoundError/s);
  expect(code).toBe(5);
  await poll('the old program runs', async () => (await output()).endsWith('first edit\n'));
  expect(await continuity('r1')).toEqual(before);
  expect((await view()).robots.r1).toMatchObject({
    phase: 'charging',
    software: { rolledBack: expect.stringContaining('wheels') },
  });
});

test('flash --logs follows only the new program, until Ctrl-C', async () => {
  edit('print("second edit")');
  const flash = site.start('roost flash r1 --logs');
  await poll('flash follows', () => flash.log().includes('Ctrl-C'));
  flash.signal('SIGINT');
  expect(await flash.ended).toMatchObject({ code: 0 });
  expect(flash.output()).toEqual([
    expect.stringContaining('started'),
    expect.stringContaining('second edit'),
  ]);
});

test('without the broker, logs follows the journal, and leaves no process behind', async () => {
  site.setFirewall('computer', 'tcp sport 8883 drop');
  const logs = site.start('roost logs r1 --output --follow');
  await poll('the print arrives', () => logs.output().join().includes('second edit'));
  logs.signal('SIGINT');
  expect(await logs.ended).toMatchObject({ code: 0 });
  site.setFirewall('computer');
  await poll(
    'journalctl exits',
    async () => (await site.board('r1').exec('grep -qsx journalctl /proc/*/comm')).code !== 0,
  );
});

test('no error that flash has shown causes a notification, even with a restart', async () => {
  const swarmFile = site.read('swarm.yaml');
  site.editSwarmFile(/drive\.py\]/g, 'drive.py, fast]');
  edit('import wheels');
  for (const id of ['r2', 'r1'])
    expect(await site.exec(`roost flash ${id}`)).toMatchObject({ code: 5 });
  site.write('swarm.yaml', swarmFile);
  edit('time.sleep(1000)');
  expect(await site.exec('roost flash r2 --wait 80s')).toMatchObject({ code: 5 });
  await sleep(2 * GROUP_WAIT_MS);
  expect(site.notifications().map(({ text }) => text)).toEqual([]);
});

test('the edited program hands the pad over, and survives a reboot', async () => {
  edit('print("third edit")');
  await site.run('roost flash --all');
  await site.board('r1').run('rm /var/lib/roost-data/low');
  // The failed deployments have ended r1's turn, and it gets the next once its old lease is over.
  await poll('r1 is sent off', async () => {
    return !isOnPad('r1') || (await site.exec('roost release r1')).code === 0;
  });
  await poll('r2 docks', () => isOnPad('r2'));
  expect(isOnPad('r1')).toBe(false);
  await site.board('r1').reboot();
  await expectHealthy(site, link, 'r1', 'r2');
  expect(await output()).toContain('third edit');
});
