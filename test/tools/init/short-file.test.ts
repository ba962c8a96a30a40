// The file of `roost init` is short, because `hub` implies the rest.

import { rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadSwarm, loadZones } from '../../../firmware/config/index.ts';
import { usesHub } from '../../../tools/broker/hub-settings.ts';
import { etcOf } from '../../../tools/flash/run/load.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { stage } from '../broker/mosquitto/stage.ts';

const { path, read } = stage();
const HUB = '--hub p1 --ssh pi@%id.local';
const PROGRAM = `${HUB} --board program`;
const ADMINISTRATIVE = ['repair', 'member', 'lead', 'quiesce', 'stop'];

/** What `init --hub` of 0.6.0 also wrote. */
const WRITTEN_OUT = `key: { file: ./swarm.key }
radio:
  - mqtt: "mqtts://%hub:8883"
  - udp: "%host:7440"
telemetry: { mqtt: "mqtts://%hub:8883" }
broker: { user: "%id", passwordFile: "./broker/passwords/%id.password", caFile: ./broker/ca.crt }
signedCommands: [repair, member, lead, quiesce, stop]
queue: { maxOvertakes: 4 }
state: ./state
`;

const roost = (line: string) => roostHere(line.trim().split(/ +/), { cwd: path() });
const load = (text = read('swarm.yaml'), ...set: string[]) =>
  loadSwarm(path('swarm.yaml'), { text, set });

async function init(options: string): Promise<string> {
  expect((await roost(`init --robots 2 ${options}`)).code).toBe(0);
  return read('swarm.yaml');
}

test.each([
  'virtual',
  'program',
  'typescript',
  'johnny-five',
  'turtlebot4',
  'uno',
  'uno --radio hc12',
])('two robots and a hub take at most 250 words with --board %s', async (board) => {
  expect((await init(`${HUB} --board ${board}`)).match(/\S+/g)!.length).toBeLessThanOrEqual(250);
  expect(usesHub(load())).toBe(true);
});

test('the short file means the same as the long one, and a board receives the long one', async () => {
  const text = await init(PROGRAM);
  expect(load(text)).toEqual(load(text + WRITTEN_OUT));
  const { files } = etcOf({ config: path('swarm.yaml'), set: [], waitMs: 0 }, 'r1');
  expect(parse(String(files.find((file) => file.path === 'swarm.yaml')!.content))).toMatchObject({
    key: { file: './swarm.key' },
    radio: [{ mqtt: 'mqtts://p1.local:8883' }, { udp: '%id.local:7440' }],
    telemetry: { mqtt: 'mqtts://p1.local:8883' },
    broker: { user: '%id' },
    signedCommands: ADMINISTRATIVE,
  });
});

test.each<[string, object]>([
  ['radio: { udp: "%host:7500" }', { links: [{ udp: '%id.local:7500' }] }],
  ['key: { env: MY_KEY }', { key: { env: 'MY_KEY' } }],
  ['signedCommands: []', { signedCommands: [] }],
  [
    'telemetry: { homeAssistant: true }',
    { telemetry: { urls: ['mqtts://p1.local:8883'], homeAssistant: true } },
  ],
  [
    'telemetry: { mqtt: "mqtts://%hub:8884" }',
    {
      links: [{ mqtt: 'mqtts://p1.local:8884' }, {}],
      telemetry: { urls: ['mqtts://p1.local:8884'] },
    },
  ],
  [
    'bridge: "mqtt://%hub:1883"',
    { bridge: { url: 'mqtt://p1.local:1883' }, telemetry: { homeAssistant: true } },
  ],
])('the line %s overrides only itself', async (line, changed) => {
  const config = load(`${await init(PROGRAM)}${line}\n`);
  expect(config).toMatchObject({
    signedCommands: ADMINISTRATIVE,
    broker: { user: '%id' },
    ...changed,
  });
  expect(usesHub(config)).toBe(true);
});

test('--set changes an implied setting as it does a written one', async () => {
  const text = await init(PROGRAM);
  const set = ['radio.udp=%host:7500', 'telemetry.vda5050="3.0"', 'key.file=other.key'];
  expect(load(text, ...set)).toEqual(load(text + WRITTEN_OUT, ...set));
});

test('a file with key and radio gets only signedCommands from its hub', async () => {
  const text = `${(await init(PROGRAM)).replace(/^update:.*\n/m, '')}key: { file: ./swarm.key }\n`;
  const radio = 'radio: { mqtt: "mqtt://old" }';
  for (const config of [load(text + radio), load(text, 'radio.mqtt=mqtt://old')]) {
    expect(config).toMatchObject({
      links: [{ mqtt: 'mqtt://old' }],
      telemetry: null,
      broker: { user: null },
    });
    expect(config.signedCommands).toEqual(ADMINISTRATIVE);
  }
  expect(load(`${text + radio}\nsignedCommands: []`).signedCommands).toEqual([]);
  const { files } = etcOf(
    { config: path('swarm.yaml'), text: text + radio, set: [], waitMs: 0 },
    'r1',
  );
  const onBoard = parse(String(files.find((file) => file.path === 'swarm.yaml')!.content));
  expect([onBoard.radio, onBoard.signedCommands]).toEqual([{ mqtt: 'mqtt://old' }, ADMINISTRATIVE]);
});

test('every zone gets the implied settings', () => {
  const zone =
    'robots: [{ id: "%zone-r", board: virtual }]\npads: [{ id: "%zone-p", board: virtual }]';
  const text = `swarm: lab\nhub: a-p\nzones: { a: {}, b: {} }\n${zone}\n`;
  const urls = loadZones(path('swarm.yaml'), { text }).map(({ links }) => links[0]!.mqtt);
  expect(urls).toEqual(Array(2).fill('mqtts://a-p.local:8883'));
});

test.each([PROGRAM, '', '--board typescript'])(
  'a copied line adds a robot, with "%s"',
  async (options) => {
    const text = (await init(options)).replace(
      /^ {2}- \{ id: r2\b.*\n/m,
      (line) => line + line.replace('r2', 'r3'),
    );
    expect(load(text).roster.robots.map(({ id }) => id)).toEqual(['r1', 'r2', 'r3']);
  },
);

test.each([
  [PROGRAM, ['battery', 'notify', 'bridge']],
  [`${HUB} --board turtlebot4`, ['notify', 'bridge']],
  ['--radio udp', ['battery', 'telemetry']],
  ['--radio hc12', ['battery', 'telemetry']],
])('removing only the # enables each disabled setting of %s', async (options, keys) => {
  const text = await init(options);
  expect([...text.matchAll(/^# ?(\w+): /gm)].map(([, key]) => key)).toEqual(keys);
  for (const key of keys) expect(load(text.replace(`#${key}:`, `${key}:`))).not.toEqual(load(text));
});

test('the space that remains of a removed "# " is reported at its line', async () => {
  const text = (await init('')).replace('#battery', ' battery');
  const line = text.slice(0, text.indexOf(' battery:')).split('\n').length;
  expect(() => load(text)).toThrow(new RegExp(`swarm.yaml:${line}:1: .*space`));
});

test('check --settings prints a complete file with the same meaning, and no secret', async () => {
  const text = await init(PROGRAM);
  const { stdout } = await roost('check --settings');
  expect(parse(stdout)).toMatchObject(parse(WRITTEN_OUT));
  expect(load(stdout)).toEqual(load(text));
  const secrets =
    'bridge: "mqtt://me:hunter2@home"\nnotify: [https://ntfy.sh/hunter2, { command: send hunter2 }]\n';
  writeFileSync(path('swarm.yaml'), text + secrets);
  expect((await roost('check --settings')).stdout).toMatch(/^(?!.*hunter2).*^notify:/ms);
});

test('check does not call a real hub simulated', async () => {
  await init(PROGRAM);
  expect((await roost('check')).stdout).not.toContain('simulated');
});

test.each(['check', 'flash --all', 'flash r1', 'flash r1 --ota'])(
  '%s names every secret that a copy from Git lacks, in one error',
  async (command) => {
    writeFileSync(path('swarm.yaml'), (await init(PROGRAM)).replace('#notify', 'notify'));
    const users = [
      'r1',
      'r2',
      'p1',
      'monitor',
      'administrator',
      'homeassistant',
      'fleet',
      'viewer',
    ];
    const ignored = [
      ...['swarm.key', 'swarm.master', 'release.key', 'notify.url', 'monitor.tokens'],
      ...['broker/ca.key', 'broker/server.key'],
      ...users.map((user) => `broker/passwords/${user}.password`),
    ];
    for (const name of ignored) rmSync(path(name));
    const { code, stderr } = await roost(command);
    expect(code).toBe(3);
    expect(ignored.filter((name) => !stderr.includes(name))).toEqual([]);
  },
);
