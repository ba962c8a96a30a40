/** One process that runs several unwired pads, over each kind of link. */

import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { EXIT } from '../../../tools/cli/errors.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { installMember } from '../../released/install-member.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { freePort } from '../../support/free-port.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { startNotifyReceiver } from '../../support/notify-receiver.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { startEther } from './ether.ts';
import { killAll, prioritize, type RunningProcess, run } from './run.ts';
import { steppedBoard } from './stepped-robot.ts';

const scratch = scratchFolder();
const NOTIFY = join(import.meta.dirname, '../../../firmware/system/systemd/notify.pl');
const WITHIN_MS = 120_000;
const TIMING =
  '{ profile: lan, slotMs: 120, retryMs: 250, beatMs: 500, stableMs: 1500, leaseMs: 6000, dockedLeaseMs: 6000 }';

interface DocksOptions {
  readonly pads?: number;
  /** MQTT stands for the broker's link, and UDP for a link that lists no address for p2 and above. */
  readonly radio?: string;
  readonly timing?: string;
  readonly telemetry?: string;
  readonly pad?: string;
}

/** Two robots that want to charge, and stay on their pads. */
async function docks({ pads: count = 3, radio = 'MQTT', ...more }: DocksOptions = {}) {
  const folder = mkdtempSync(join(scratch, 'docks-'));
  const file = join(folder, 'swarm.yaml');
  const pads = Array.from({ length: count }, (_, index) => `p${index + 1}`);
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url);
  const children: RunningProcess[] = [];
  onTestFinished(async () => {
    await killAll(children);
    await client.endAsync(true);
    await broker.dispose();
  });
  // The pads take the following ports, which no other test uses at this address.
  const port = await freePort();
  const udp = { r1: `127.0.0.1:${port}`, r2: `127.0.0.2:${port}`, p1: `127.0.12.1:${port}` };
  const links = { MQTT: { mqtt: broker.url }, UDP: { udp } };
  const holdFile = join(folder, 'hold');
  const board = steppedBoard({ battery: 30, holdFile });
  writeFileSync(holdFile, '');
  mkdirSync(join(folder, 'ports'));
  writeNewKey(join(folder, 'swarm.key'));
  writeFileSync(
    file,
    `swarm: docks
zone: main
key: { file: ./swarm.key }
radio: ${radio.replace(/MQTT|UDP/g, (name) => JSON.stringify(links[name as 'UDP']))}
telemetry: { mqtt: "${broker.url}", ${more.telemetry ?? 'homeAssistant: true'} }
timing: ${more.timing ?? TIMING}
charging: { settleMs: 0 }
robots: [{ id: r1, board: ${board} }, { id: r2, board: ${board} }]
pads:
${pads.map((id) => `  - { id: ${id}, ssh: pi@hub.invalid, board: virtual, ${more.pad ?? ''} }\n`).join('')}`,
  );
  const newest = new Map<string, string>();
  client.on('message', (topic, payload) => newest.set(topic, payload.toString()));
  await client.subscribeAsync('#');
  const of = (id: string, leaf: string) =>
    newest.get(`roost/docks/${pads.includes(id) ? 'pads' : 'robots'}/${id}/${leaf}`);
  const state = (id: string) => JSON.parse(of(id, 'state') ?? '{}');
  const start = (args: readonly string[], program: readonly string[] = [ROOST]) => {
    children.push(run(args[1]!, [...program, ...args, '-c', file]));
    return children.at(-1)!;
  };
  const wait = (what: string, holds: () => boolean) =>
    until(what, holds, WITHIN_MS).catch((error: Error) => {
      throw new Error(`${error.message}\n${children.map((one) => one.log()).join('\n')}`);
    });
  const leased = () => pads.filter((id) => state(id).phase === 'leased');
  return {
    ...{ folder, file, pads, broker, newest, state, start, wait, leased },
    publish: (topic: string) => client.publishAsync(`roost/docks/${topic}`, '{}'),
    roost: (...args: string[]) => roost([...args, '-c', file]),
    areAll: (availability: string, ids = pads) =>
      wait(`${ids} are ${availability}`, () =>
        ids.every((id) => of(id, 'availability') === availability),
      ),
    bothCharge: () =>
      wait(
        'both robots charge',
        () => leased().length === 2 && ['r1', 'r2'].every((id) => state(id).phase === 'charging'),
      ),
    /** Starts p1 as its systemd unit does on a flashed board. */
    async startService(...options: string[]) {
      const [socket, healthFile] = [join(folder, 'notify'), join(folder, 'health')];
      const systemd = await startNotifyReceiver(socket);
      onTestFinished(() => systemd.stop());
      const variables = [
        ...[`NOTIFY_SOCKET=${socket}`, 'WATCHDOG_USEC=3000000', `ROOST_HEALTH=${healthFile}`],
        `ROOST_PADS=${pads.slice(1)}`,
      ];
      const hub = start(['pad', 'p1', ...options], ['env', ...variables, 'perl', NOTIFY, ROOST]);
      const health = () => (existsSync(healthFile) ? readFileSync(healthFile, 'utf8') : '');
      const reports = (...lines: string[]) =>
        wait(`the health file has ${lines}`, () =>
          lines.every((line) => health().split('\n').includes(line)),
        );
      const count = (text: string) => systemd.heard.filter((one) => one.includes(text)).length;
      return { hub, health, reports, count };
    },
  };
}

test.for(['MQTT', 'UDP', '[MQTT, UDP]'])(
  'over %s, two robots charge at once, and each of three pads takes its own commands',
  async (radio) => {
    const site = await docks({ radio });
    const { hub, health, reports, count } = await site.startService();
    await site.areAll('online');
    await reports(`pid=${hub.pid}`, 'id=p1', 'store=ok', 'body=ok');
    for (const id of ['p1', 'p3']) expect(await site.roost('hold', id)).toMatchObject({ code: 0 });
    // The pads hear each other, which proves nothing about the network.
    expect(health()).not.toContain('radio=joined');

    for (const id of ['r1', 'r2']) site.start(['robot', id]);
    await site.wait('p2 is in use', () => site.leased().join() === 'p2');
    expect(await site.roost('resume', 'p3')).toMatchObject({ code: 0 });
    await site.bothCharge();
    await reports('radio=joined');
    expect(await site.roost('hold', 'p2')).toMatchObject({ code: 0 });
    await site.wait('p2 is free', () => site.leased().join() === 'p3');
    expect(await site.roost('resume', 'p2')).toMatchObject({ code: 0 });
    await site.bothCharge();
    expect(site.leased()).toEqual(['p2', 'p3']);

    hub.signal('SIGTERM');
    expect(await hub.ended).toEqual({ code: 0, signal: null });
    await site.areAll('offline');
    expect([count('READY=1'), health()]).toEqual([1, '']);
    expect(count('STOPPING=1')).toBeGreaterThan(0);
  },
);

test('twelve pads have their own metrics, Home Assistant devices and last wills', async () => {
  const site = await docks({ pads: 12, radio: '[MQTT, UDP]' });
  const port = await freePort();
  const { hub, reports } = await site.startService('--metrics', `127.0.0.1:${port}`);
  for (const id of ['r1', 'r2']) site.start(['robot', id]);
  await site.areAll('online');
  await site.bothCharge();
  await reports('radio=joined', 'store=ok', 'body=ok');

  const lines = (await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()).split('\n');
  const boots = lines.filter((line) => line.startsWith('roost_member_boot{'));
  expect(boots.map((line) => /member="(\w+)"/.exec(line)![1]).sort()).toEqual(site.pads.toSorted());
  const types = lines.filter((line) => line.startsWith('# TYPE'));
  expect(types).toEqual([...new Set(types)]);
  const isAnnounced = (id: string) =>
    [...site.newest].some(
      ([topic, text]) => topic.startsWith('homeassistant/') && text.includes(`pads/${id}/`),
    );
  await site.wait('Home Assistant knows every pad', () => site.pads.every(isAnnounced));
  expect(hub.log()).not.toMatch(/Warning|"level":"error"/);

  await killAll([hub]);
  await site.areAll('offline');
});

test("the pads' heartbeats to each other do not hide that UDP reaches no robot", async () => {
  const site = await docks({ radio: 'UDP' });
  const { reports } = await site.startService();
  const robots = ['r1', 'r2'].map((id) => site.start(['robot', id]));
  await site.bothCharge();
  await reports('radio=joined');
  await killAll(robots);
  await reports('radio=down');
});

test('robots of the latest release charge at hosted pads over UDP', async () => {
  const site = await docks({ radio: 'UDP' });
  // Flashing gives each board the derived addresses.
  const derived = `radio=${JSON.stringify(loadSwarm(site.file).links[0])}`;
  const old = installMember(LATEST_RELEASE, join(site.folder, 'old'));
  site.start(['pad', 'p1', 'p2', 'p3']);
  await site.areAll('online');
  expect(await site.roost('hold', 'p1')).toMatchObject({ code: 0 });
  for (const id of ['r1', 'r2'])
    site.start(['robot', id, '--set', derived], [process.execPath, old]);
  await site.bothCharge();
  expect(site.leased()).toEqual(['p2', 'p3']);
});

test('pads share one radio module, which is also the gateway and the repeater', async () => {
  const site = await docks({
    radio: '{ serial: { driver: transparent, module: sik, path: ./ports/%id } }',
    timing: '{ profile: sik, dockedLeaseMs: 20000, leaseMs: 20000 }',
    telemetry: 'gateway: p1',
    pad: 'relay: true',
  });
  const ether = await startEther(site.file);
  onTestFinished(() => ether.dispose());
  prioritize(ether.process);
  for (const id of ['p2', 'p3']) ether.process.send(`unplug ${id}`);
  prioritize(site.start(['pad', 'p1', 'p2', 'p3']));
  for (const id of ['r1', 'r2']) prioritize(site.start(['robot', id]));
  await site.areAll('online');
  await site.publish('pads/p1/cmd/hold');
  await site.wait('p2 and p3 are in use', () => site.leased().join() === 'p2,p3');
  expect(site.state('p2').via).toBe('p1');
  await site.publish('pads/p2/cmd/hold');
  await site.wait('p2 is free', () => site.leased().join() === 'p3');
});

test('pads that are started separately still run as separate processes', async () => {
  const site = await docks({ pads: 2 });
  const first = site.start(['pad', 'p1']);
  await site.areAll('online', ['p1']);
  expect(first.log()).toContain('pad p1 p2');
  const second = site.start(['pad', 'p2']);
  for (const id of ['r1', 'r2']) site.start(['robot', id]);
  await site.bothCharge();
  expect([first.isAlive(), second.isAlive()]).toEqual([true, true]);
});

test('a pad with a duplicate makes the service unhealthy, and returns once that has stopped', async () => {
  // The newcomer is the one that yields only if the other answers within four slots.
  const timing =
    '{ profile: lan, slotMs: 500, retryMs: 1000, beatMs: 2000, stableMs: 6000, leaseMs: 20000, dockedLeaseMs: 20000 }';
  const site = await docks({ timing });
  const duplicate = site.start(['pad', 'p2', '--set', 'state=./elsewhere']);
  for (const id of ['r1', 'r2']) site.start(['robot', id]);
  await site.wait('p2 is in use', () => site.leased().includes('p2'));
  const { hub, reports, count } = await site.startService();
  await reports('stopped=p2', 'body=lost');
  await site.bothCharge();
  await killAll([duplicate]);
  await reports('body=ok');
  expect([hub.isAlive(), count('STOPPING=1')]).toEqual([true, 0]);
});

test('the service outlives a pad that is shut down, and stays off after the last one', async () => {
  const site = await docks();
  const { hub, reports, count } = await site.startService();
  await site.areAll('online');
  await site.publish('pads/p1/cmd/stop');
  await reports('stopped=p1', 'id=p1');
  const fed = count('WATCHDOG=1');
  await site.wait('the watchdog is fed', () => count('WATCHDOG=1') > fed + 1);
  expect(count('STOPPING=1')).toBe(0);
  expect(await site.roost('shutdown')).toMatchObject({ code: 0 });
  expect(await hub.ended).toEqual({ code: EXIT.shutDown, signal: null });
});

test('a pad that cannot start stops the others, and the process reports why', async () => {
  const site = await docks();
  site.start(['pad', 'p3']);
  await site.areAll('online', ['p3']);
  const hub = site.start(['pad', 'p1', 'p2', 'p3']);
  expect(await hub.ended).toEqual({ code: EXIT.config, signal: null });
  expect(hub.log()).toMatch(/^roost: .*p3/m);
});
