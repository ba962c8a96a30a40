/** A failed hub, with the real ntfy, the real commands and the files of `roost init --hub`. */

import { once } from 'node:events';
import { globSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loadZones, type SwarmConfig } from '../../../firmware/config/index.ts';
import { hubOutageEffect, onlyBrokerEffect } from '../../../monitor/host/hub-role.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { hubAlarmRow } from '../../../tools/doctor/hub-rows.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { ntfyContract, TOPIC, topicUrl } from '../../contracts/ntfy.ts';
import { freePort } from '../../support/free-port.ts';
import { type Ntfy, startNtfy } from '../../support/ntfy.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from '../processes/run.ts';
import { PATIENT, withSwarm } from '../processes/swarm.ts';

const scratch = scratchFolder();
/** From the hub's member.env. */
const ON_HUB = ['ROOST_ID=p1', 'ROOST_MONITOR=yes'];

describe('the real ntfy', () => {
  ntfyContract(async (settings) => {
    const ntfy = await startNtfy(settings);
    return {
      url: ntfy.url,
      all: () => ntfy.messages(TOPIC, '&sched=1'),
      async delivered() {
        await until('a message arrives', async () => (await ntfy.messages(TOPIC)).length > 0);
        return ntfy.messages(TOPIC);
      },
    };
  });
});

function start(folder: string, args: string[], env: readonly string[] = []): RunningProcess {
  const child = run('roost', ['env', '-C', folder, ...env, ROOST, ...args], { keepOutput: true });
  onTestFinished(() => killAll([child]));
  return child;
}

async function outputOf(folder: string, args: string[], env: string[] = []): Promise<string> {
  const child = start(folder, args, env);
  await child.ended;
  return child.output().join('\n') || child.log();
}

/** Every address is on loopback, and no broker listens. */
async function newSwarm(notifyUrl: string | null): Promise<string> {
  const folder = mkdtempSync(join(scratch, 'swarm-'));
  const broker = `mqtts://127.0.0.1:${await freePort()}`;
  await outputOf(folder, ['init', '--robots=2', '--hub=p1', '--broker', broker]);
  const udp: Record<string, string> = {};
  for (const id of ['r1', 'r2', 'p1']) udp[id] = `127.0.0.1:${await freePort()}`;
  const file = join(folder, 'swarm.yaml');
  const text = readFileSync(file, 'utf8').replace('"%host:7440"', JSON.stringify(udp));
  writeFileSync(file, notifyUrl === null ? text : text.replace('#notify:', 'notify:'));
  writeFileSync(join(folder, 'notify.url'), notifyUrl ?? '');
  return folder;
}

/** The root of a board with the settings that `roost flash` gives it. */
function flashed(folder: string, id: string): string {
  const root = mkdtempSync(join(scratch, 'root-'));
  const { files } = etcFilesOf({
    config: join(folder, 'swarm.yaml'),
    set: [],
    id,
    monitor: id === 'p1',
  });
  for (const { path, content } of files) {
    const target = join(root, 'etc/roost', path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, content, { mode: 0o600 });
  }
  return root;
}

function zonesIn(folder: string): readonly SwarmConfig[] {
  return loadZones(join(folder, 'swarm.yaml'));
}

function ifHubIsOff(folder: string): string {
  return hubOutageEffect(zonesIn(folder)).slice(0, -1);
}

async function aboutHub(ntfy: Ntfy): Promise<string[]> {
  const all = await ntfy.messages(TOPIC, '&sched=1');
  return all.flatMap(({ sequence_id, message }) => (sequence_id ? message! : []));
}

async function untilScheduled(ntfy: Ntfy, count: number): Promise<void> {
  await until(`${count} messages wait`, async () => (await aboutHub(ntfy)).length === count);
}

test("the hub's monitor leaves its message behind when it is killed, but not when it is stopped", async () => {
  const ntfy = await startNtfy();
  const laptop = await newSwarm(topicUrl(ntfy.url));
  const hub = join(flashed(laptop, 'p1'), 'etc/roost');
  const monitor = async (folder: string): Promise<RunningProcess> => {
    const env = folder === hub ? readFileSync(join(hub, 'member.env'), 'utf8') : '';
    const child = start(folder, ['monitor', '--http=0'], env.split('\n').filter(Boolean));
    await until('the monitor runs', () => child.log().includes('monitor: http'));
    return child;
  };
  const stop = async (child: RunningProcess): Promise<void> => {
    child.signal('SIGTERM');
    expect((await child.ended).code).toBe(0);
  };

  const first = await monitor(hub);
  await untilScheduled(ntfy, 1);
  // ntfy lists the message before the monitor has its answer.
  const saved = () => globSync('**/monitor-ntfy-*.json', { cwd: hub });
  await until('the monitor has saved its state', () => saved().length > 0);
  await killAll([first]);
  await stop(await monitor(laptop));
  expect(await aboutHub(ntfy)).toEqual([expect.stringContaining(ifHubIsOff(laptop))]);
  await stop(await monitor(hub));
  expect(await aboutHub(ntfy)).toEqual([]);
});

test('roost shutdown cancels the message until a member starts again', async () => {
  const ntfy = await startNtfy();
  const options = { name: 'dead-hub', robots: 1, tireless: ['r1'], timing: PATIENT };
  await withSwarm({ ...options, telemetry: true }, async (swarm) => {
    swarm.startAll();
    const args = ['monitor', '-c', swarm.file, '--set', 'hub=p1', '--http=0'];
    const monitor = start(swarm.folder, [...args, '--notify', topicUrl(ntfy.url)], ON_HUB);
    await untilScheduled(ntfy, 1);
    const address = /http:\/\/\S+\/(?= \(read)/.exec(monitor.log())![0];
    await until('the monitor hears both members', async () => {
      const { zones } = (await (await fetch(`${address}api/state`)).json()) as SwarmView;
      return Object.values(zones)[0]?.online === 2;
    });
    await outputOf(swarm.folder, ['shutdown', '-c', swarm.file]);
    await untilScheduled(ntfy, 0);
    swarm.start('p1');
    await untilScheduled(ntfy, 1);
  });
});

test.each([
  [true, 'can report'],
  [false, 'cannot report'],
])('--notify-test with a cache (%s) prints: %s', async (hasCache, line) => {
  const ntfy = await startNtfy({ hasCache });
  const child = start(await newSwarm(topicUrl(ntfy.url)), ['monitor', '--notify-test']);
  expect((await child.ended).code).toBe(0);
  expect(child.log()).toContain(line);
  expect(await aboutHub(ntfy)).toEqual([]);
});

test('a ping URL gets pings from a monitor without a broker, and no alarms', async () => {
  const methods = new Set<unknown>();
  const server = createServer(({ method }, response) => {
    methods.add(method);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const ntfy = await startNtfy();
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/SECRET`;
  const args = ['monitor', '--http=0', '--notify', url, '--notify-format=ping'];
  const monitor = start(await newSwarm(topicUrl(ntfy.url)), args);
  await until('the alarm arrives', async () => (await ntfy.messages(TOPIC)).length > 0);
  expect([...methods]).toEqual(['GET']);
  expect(monitor.log()).not.toContain('SECRET');
});

test('check notes that no target would report the hub, and succeeds', async () => {
  const folder = await newSwarm(null);
  const child = start(folder, ['check']);
  expect((await child.ended).code).toBe(0);
  expect(child.output().join()).toContain(hubAlarmRow(zonesIn(folder)[0]!)!.detail);
});

describe('doctor', () => {
  async function hubRows(folder: string, env: string[] = []): Promise<Row[]> {
    const { rows } = JSON.parse(await outputOf(folder, ['doctor', '--json'], env));
    return (rows as Row[]).filter(({ check }) => check.startsWith('hub'));
  }

  test('finds that the hub is on if it refuses the connection', async () => {
    const folder = await newSwarm(null);
    expect(await hubRows(folder)).toMatchObject([
      { check: 'hub', detail: expect.stringContaining(onlyBrokerEffect(zonesIn(folder))) },
      { check: 'hub alarm', status: 'warn' },
    ]);
  });

  test('names the effect on charging if the hub is silent', async () => {
    const folder = await newSwarm(null);
    // A new network namespace has no route, even to loopback addresses.
    const command = ['unshare', '-rn', 'env', '-C', folder, ROOST, 'doctor', '--json'];
    const child = run('doctor', command, { keepOutput: true });
    await child.ended;
    const rows: Row[] = JSON.parse(child.output().join('')).rows;
    expect(rows.find(({ check }) => check === 'hub')?.detail).toContain(ifHubIsOff(folder));
  });

  test("does not miss the targets on a robot's board, which never has them", async () => {
    const root = flashed(await newSwarm(topicUrl('https://example.invalid')), 'r1');
    expect(await hubRows(root, [`ROOST_ROOT=${root}`])).toMatchObject([{ check: 'hub' }]);
  });
});
