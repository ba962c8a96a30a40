/**
 * Two zones of one swarm, from one swarm file, as real processes at one Mosquitto with the rights that Roost writes: each
 * charges by itself, one monitor sees both, and no frame of one reaches a robot of the other. A courier charges in both.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { brokerCredentials } from '../../../firmware/mqtt/broker-access.ts';
import { openBrokerLink } from '../../../firmware/mqtt/broker-link.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from './run.ts';
import { STEPPED_CHARGING, STEPPED_TIMING, steppedBoard } from './stepped-robot.ts';

const TIMEOUT_MS = 120_000;
const ZONES = ['east', 'west'] as const;
const folder = mkdtempSync(join(tmpdir(), 'roost-zones-'));
const file = join(folder, 'swarm.yaml');
const children: RunningProcess[] = [];
let mosquitto: Mosquitto;
let url = '';

const begin = (...argv: string[]): RunningProcess => {
  const child = run(argv.join(' '), [ROOST, ...argv, '-c', file]);
  children.push(child);
  return child;
};

beforeAll(async () => {
  const port = await freePort();
  url = `mqtts://localhost:${port}`;
  writeFileSync(
    file,
    `swarm: orchard
key: { file: ./%zone.key }
radio: { mqtt: "${url}" }
telemetry: { mqtt: "${url}" }
broker: { user: "%id", passwordFile: ./broker/passwords/%id.password, caFile: ./broker/ca.crt }
timing: ${STEPPED_TIMING}
charging: ${STEPPED_CHARGING}
robots:
  - { ids: "%zone-r1..2", board: ${steppedBoard()} }
  - { id: courier, visitor: true, board: ${steppedBoard()} }
pads: [{ id: "%zone-p1", board: virtual }]
zones: { east: {}, west: {} }
`,
  );
  for (const zone of ZONES) writeNewKey(join(folder, `${zone}.key`));
  const broker = join(folder, 'broker');
  const made = spawnSync(ROOST, ['init', '-c', file, '--mosquitto', broker], { encoding: 'utf8' });
  if (made.status !== 0) throw new Error(made.stderr);
  mosquitto = await startMosquitto({ written: { file: join(broker, 'mosquitto.conf'), port } });
});

afterAll(async () => {
  await killAll(children);
  await mosquitto?.dispose();
  rmSync(folder, { recursive: true, force: true });
});

/** Hears what a member may hear of all radios, by the topics of what came. */
function ear(id: string) {
  const heard: { readonly topic: string; readonly text: string }[] = [];
  const config = loadSwarm(file, { env: {}, set: ['zone=east'] });
  let isUp = false;
  const link = openBrokerLink({
    url,
    credentials: brokerCredentials(config, id, {}),
    clientName: 'test',
    topics: ['roost/orchard/radio/#'],
    backlogBytes: 65_536,
    onUp: () => {
      isUp = true;
    },
    onDown: () => {},
    onMessage: (topic, payload) => heard.push({ topic, text: String(Buffer.from(payload)) }),
  });
  onTestFinished(() => link.close());
  return {
    link,
    up: () => until(`${id} is connected`, () => isUp, TIMEOUT_MS),
    topics: () => [...new Set(heard.map(({ topic }) => topic))].sort(),
    hears: (text: string) =>
      until(`${id} hears ${text}`, () => heard.some((one) => one.text === text), TIMEOUT_MS),
    heard,
  };
}

/** What the monitor answers. */
let ask: (path: string) => Promise<unknown>;

test('two zones charge under one monitor, and neither receives the frames of the other', async () => {
  const [east, all] = [ear('east-r2'), ear('monitor')];
  await Promise.all([east.up(), all.up()]);
  const monitor = begin('monitor', '--http', '0');
  for (const zone of ZONES)
    for (const member of [`pad ${zone}-p1`, `robot ${zone}-r1`, `robot ${zone}-r2`])
      begin(...member.split(' '));
  const page = () => /http:\/\/127\.0\.0\.1:\d+\//.exec(monitor.log())?.[0];
  await until('the monitor has a page', () => page() !== undefined, TIMEOUT_MS);
  ask = async (path) => (await fetch(`${page()}api/${path}`)).json();

  let view = {} as SwarmView;
  const isWhole = (zone: string) =>
    view.zones[zone]?.online === 3 &&
    view.zones[zone].leader?.startsWith(zone) &&
    [1, 2].every((robot) => (view.robots[`${zone}-r${robot}`]?.entries ?? 0) > 0);
  await until(
    'all have charged',
    async () => {
      view = (await ask('state')) as SwarmView;
      return ZONES.every(isWhole);
    },
    TIMEOUT_MS,
  ).catch((error) => {
    throw new Error(children.map((child) => child.log()).join('\n'), { cause: error });
  });

  // Of both zones the hub knows the frames, each opened with the key of its zone.
  const framesOf = async (zone: string) => {
    const told = await ask(`history/around?at=${Date.now()}&window=60000&zone=${zone}`);
    return (told as { frames: readonly { from: string }[] }).frames;
  };
  for (const zone of ZONES) {
    const hasMany = async () => (await framesOf(zone)).length > 10;
    await until(`the hub has frames of ${zone}`, hasMany, TIMEOUT_MS);
    expect((await framesOf(zone)).every(({ from }) => from.startsWith(zone))).toBe(true);
  }
  expect(view.hub.dropped).toEqual({});

  // A robot that asks for all radios is given its own; and members themselves have heard nothing strange.
  expect(all.topics()).toEqual(['roost/orchard/radio/east', 'roost/orchard/radio/west']);
  expect(east.topics()).toEqual(['roost/orchard/radio/east']);
  for (const { health } of [...Object.values(view.robots), ...Object.values(view.pads)])
    expect(STRANGE.filter((reason) => Object.hasOwn(health.dropped, reason))).toEqual([]);

  // Nor may it speak there.
  const say = (zone: string, text: string) =>
    east.link.publish(Buffer.from(`roost/orchard/radio/${zone}`), Buffer.from(text), false);
  say('west', 'to the west');
  say('east', 'to the east');
  await all.hears('to the east');
  expect(all.heard.some(({ text }) => text === 'to the west')).toBe(false);
});

test('a courier charges in one zone, travels, and charges in the other, also after a crash', async () => {
  const person = ear('monitor');
  await person.up();
  const begins = () => begin('robot', 'courier');
  /** Once it has charged so often there since this was called. */
  const chargesIn = async (zone: string, child: RunningProcess) => {
    const robot = async () => ((await ask('state')) as SwarmView).robots.courier;
    const before = (await robot())?.entries ?? 0;
    const charged = async () => {
      const now = await robot();
      return now?.zone === zone && now.entries > before + 1;
    };
    await until(`the courier charges in ${zone}`, charged, TIMEOUT_MS).catch((error) => {
      throw new Error(child.log(), { cause: error });
    });
  };
  const first = begins();
  await chargesIn('east', first);
  const topic = Buffer.from('roost/orchard/robots/courier/cmd/travel');
  person.link.publish(topic, Buffer.from('{"zone":"west"}'), false);
  await chargesIn('west', first);

  first.signal('SIGKILL');
  await first.ended;
  await chargesIn('west', begins());
  const isCounted = async () => {
    const { zones } = (await ask('state')) as SwarmView;
    return zones.east?.online === 3 && zones.west?.online === 4;
  };
  await until('the courier is counted in the west only', isCounted, TIMEOUT_MS);
});

/** Reasons for which frames of another zone are dropped (docs/inside/wire.md). */
const STRANGE = ['foreign', 'forged', 'unknown-key'];
