// The bridge between a hub's Mosquitto and a second one, with the files that the boards receive.

import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { connectAsync, type IClientOptions } from 'mqtt';
import { generate } from 'mqtt-packet';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm, loadZones } from '../../../../firmware/config/index.ts';
import { monotonicClock } from '../../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../../firmware/platform/timer.ts';
import { etcOf } from '../../../../tools/flash/run/load.ts';
import { startBridge } from '../../../../tools/hub/bridge/relay.ts';
import { brokerFiles } from '../../../../tools/hub/broker-files.ts';
import { NewSecrets } from '../../../../tools/hub/secrets.ts';
import type { EtcFile } from '../../../../tools/shell/tar-stream.ts';
import { ROOST, roost } from '../../../bin/run-roost.ts';
import { Shelly, Tasmota } from '../../../hardware/plug/plug-double.ts';
import { freePort } from '../../../support/free-port.ts';
import { startMosquitto } from '../../../support/mosquitto.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';
import { killAll, run } from '../../processes/run.ts';

const scratch = scratchFolder();
const TIMEOUT_MS = 90_000;
const PASSWORD = 'the password at home';
const R1 = 'roost/lab/robots/r1';

function install(folder: string, files: readonly EtcFile[]): void {
  for (const { path, content } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    const text = String(content).replace(/\/etc\/roost-broker|\/var\/lib\/mosquitto/g, folder);
    writeFileSync(join(folder, path), text, { mode: 0o600 });
  }
}

async function client(url: string, options: IClientOptions, filter: string) {
  const mqtt = await connectAsync(url, { reconnectPeriod: 200, ...options });
  onTestFinished(() => mqtt.endAsync(true));
  const seen = new Map<string, string>();
  mqtt.on('error', () => {}).on('message', (topic, text) => seen.set(topic, String(text)));
  await mqtt.subscribeAsync(filter);
  return {
    mqtt,
    seen,
    send: (topic: string, text: string, retain = false) =>
      mqtt.publishAsync(topic, text, { qos: 1, retain }),
    receives: (topic: string, text: string) =>
      until(`${topic} is ${text}`, () => seen.get(topic) === text, TIMEOUT_MS),
  };
}

async function siteOf(...settings: string[]) {
  const folder = mkdtempSync(join(scratch, 'site-'));
  const path = (...parts: string[]) => join(folder, ...parts);
  const other = await startMosquitto({ users: { home: PASSWORD } });
  onTestFinished(() => other.dispose());
  const port = await freePort();
  const url = `mqtts://127.0.0.1:${port}`;
  await roost(['init', path('lab'), '--robots', '1', '--hub', 'p1', '--broker', url]);
  writeFileSync(path('lab/home.txt'), `${PASSWORD}\r\n`, { mode: 0o600 });
  const bridge = `bridge={ mqtt: "${other.url}", user: home, passwordFile: home.txt }`;
  const set = [bridge, `radio={ mqtt: "${url}" }`, ...settings];
  const config = path('lab/swarm.yaml');
  const zones = loadZones(config, { set });
  new NewSecrets().complete(zones);
  const filesOf = (id: string) => etcOf({ config, set, waitMs: 0 }, id).files;
  for (const id of ['r1', 'p1']) install(path(id), filesOf(id));
  mkdirSync(path('p1/state'));
  install(path('broker'), brokerFiles(zones, []));
  const hub = await startMosquitto({ written: { file: path('broker/mosquitto.conf'), port } });
  onTestFinished(() => hub.dispose());
  const read = (name: string) => readFileSync(path(name), 'utf8').trim();
  let status = { up: false };
  const isConnected = () => status.up;
  return {
    path,
    hub,
    other,
    filesOf,
    isConnected,
    atHome: (filter = '#') => client(other.url, { username: 'home', password: PASSWORD }, filter),
    atHub(username: string) {
      const password = read(`lab/broker/passwords/${username}.password`);
      return client(url, { username, password, ca: read('lab/broker/ca.crt') }, '#');
    },
    async start() {
      const started = startBridge(
        loadSwarm(path('p1/swarm.yaml')),
        { info() {}, warn() {} },
        (news) => {
          status = news;
        },
      )!;
      onTestFinished(() => started.close());
      await until('the bridge connects', isConnected, TIMEOUT_MS);
    },
  };
}

test('the other broker gets only discovery and states, and again after its restart', async () => {
  const site = await siteOf();
  const [robot, home] = [await site.atHub('r1'), await site.atHome()];
  const discovery = 'homeassistant/device/lab_r1/config';
  await robot.send(discovery, 'device', true);
  await site.start();
  for (const topic of ['roost/lab/radio/main', `${R1}/event`, `${R1}/state`])
    await robot.send(topic, 'x');
  await home.receives(`${R1}/state`, 'x');
  expect([...home.seen.keys()]).toEqual([discovery, `${R1}/state`]);

  await site.other.restart();
  const later = await site.atHome();
  await later.receives(discovery, 'device');
  await site.hub.kill();
  await later.receives('roost/lab/hub/problem/availability', 'offline');
  expect(site.isConnected()).toBe(false);
});

test("the hub gets only fresh commands of the buttons, even from the bridge's account", async () => {
  const site = await siteOf();
  const [monitor, home] = [await site.atHub('monitor'), await site.atHome()];
  await home.send(`${R1}/cmd/hold`, '{}', true);
  await site.start();
  await home.send(`${R1}/cmd/charge`, 'x'.repeat(100_000));
  const forbidden = ['cmd/stop', 'cmd/member', 'cmd/lead', 'state'].map((end) => `${R1}/${end}`);
  for (const [name, sender] of Object.entries({ home, thief: await site.atHub('bridge') })) {
    for (const topic of [
      ...forbidden,
      'roost/lab/radio/main',
      'roost/lab/pads/p1/cmd/release',
      `${R1}/cmd/park`,
    ])
      await sender.send(topic, name);
    await monitor.receives(`${R1}/cmd/park`, name);
  }
  expect([...monitor.seen.keys()]).toEqual([`${R1}/cmd/park`]);
});

test('a release that would free a pad is dropped, and that of the button is not', async () => {
  const site = await siteOf();
  const [monitor, home] = [await site.atHub('monitor'), await site.atHome()];
  await site.start();
  for (const payload of ['{"pad":"p1"}', '\uFEFF{"p\\u0061d":"p1"}', '{"moved":"r1"}'])
    await home.send(`${R1}/cmd/release`, payload);
  await home.send(`${R1}/cmd/park`, '{}');
  await monitor.receives(`${R1}/cmd/park`, '{}');
  expect([...monitor.seen.keys()]).toEqual([`${R1}/cmd/park`]);
  await home.send(`${R1}/cmd/release`, '{"by":"ha","pad":null}');
  await monitor.receives(`${R1}/cmd/release`, '{"by":"ha","pad":null}');
});

test('a retained command is dropped even if the other broker delivers it late', async () => {
  const port = await freePort();
  const site = await siteOf(`bridge.mqtt=mqtt://127.0.0.1:${port}`);
  let bridge: Socket | undefined;
  const proxy = createServer((socket) => {
    bridge = socket.on('error', () => {});
    socket.pipe(connect(site.other.port, '127.0.0.1').on('error', () => {})).pipe(socket);
  }).listen(port, '127.0.0.1');
  onTestFinished(() => void proxy.close());
  await once(proxy, 'listening');
  const monitor = await site.atHub('monitor');
  await site.start();
  for (const [name, retain] of Object.entries({ hold: true, park: false }))
    bridge!.write(
      generate({
        cmd: 'publish',
        topic: `${R1}/cmd/${name}`,
        payload: '{}',
        qos: 0,
        dup: false,
        retain,
      }),
    );
  await monitor.receives(`${R1}/cmd/park`, '{}');
  expect([...monitor.seen.keys()]).toEqual([`${R1}/cmd/park`]);
});

test('only the hub learns the password, and the robots announce themselves', async () => {
  const site = await siteOf();
  const holders = (id: string) =>
    site.filesOf(id).filter(({ content }) => content.includes(PASSWORD));
  expect([holders('r1'), holders('p1')]).toMatchObject([[], [{ isSecret: true }]]);
  const robot = loadSwarm(site.path('r1/swarm.yaml'));
  expect([robot.bridge, robot.telemetry!.homeAssistant]).toEqual([undefined, true]);
});

test.each([
  ['shelly', Shelly],
  ['tasmota', Tasmota],
] as const)('a %s plug on the other broker powers the pad for a robot', async (make, Plug) => {
  const site = await siteOf(
    `pads.p1.board={ plug: ${make}, topic: plug-barn }`,
    'pads.p1.guard=controller',
    'robots.r1.board={ virtual: { speed: 60, battery: 20 } }',
  );
  const clock = monotonicClock();
  const plug = new Plug({ clock, makeTimer: (ring) => clockTimer(clock, ring) });
  onTestFinished(() => plug.end());
  const { mqtt } = await site.atHome(plug.topics[0]);
  mqtt.on('message', (topic, text) =>
    plug.take(topic, String(text), (to, reply) => mqtt.publish(to, reply)),
  );
  await site.start();
  const members = Object.entries({ p1: 'pad', r1: 'robot' }).map(([id, role]) =>
    run(id, [ROOST, role, id, '-c', site.path(id, 'swarm.yaml')]),
  );
  onTestFinished(() => killAll(members));
  await expect.poll(() => plug.isOn, { timeout: TIMEOUT_MS }).toBe(true);
});
