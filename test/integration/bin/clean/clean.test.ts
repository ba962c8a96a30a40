/** `roost clean` on a real broker: which retained messages it clears, and which it keeps. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect as connectMqtt, type MqttClient } from 'mqtt';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { RetainedMessage } from '../../../../tools/broker/clean/leftovers.ts';
import { roostHere } from '../../../bin/roost-here.ts';
import type { Outcome } from '../../../bin/run-roost.ts';
import { brokerError, NOT_AUTHORIZED } from '../../../support/broker-error.ts';
import { freePort } from '../../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../../support/mosquitto.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';
import { announcementOf, kept, memberLeaves } from '../../../tools/broker/clean/stage.ts';

const SECRET = 'as-long-as-it-is-long';
const folder = scratchFolder();

let broker: Mosquitto;
let client: MqttClient;

beforeAll(async () => {
  const acl = join(folder, 'acl');
  // `viewer` may look, and not write.
  writeFileSync(acl, 'user all\ntopic readwrite #\n\nuser viewer\ntopic read #\n');
  broker = await startMosquitto({
    users: { all: SECRET, viewer: SECRET },
    lines: [`acl_file ${acl}`],
  });
});
afterAll(() => broker.dispose());
beforeEach(async () => {
  client = connectMqtt(urlOf('all'));
  await until('connected', () => client.connected);
});
afterEach(async () => {
  await client.endAsync(true);
  await broker.restart();
});

const urlOf = (user: string) => `mqtt://${user}:${SECRET}@127.0.0.1:${broker.port}`;

function clean(args: readonly string[] = [], telemetry?: string): Promise<Outcome> {
  const lines = [
    'swarm: orchard',
    'zone: east',
    'key: { env: ROOST_KEY }',
    'radio: { mqtt: mqtt://localhost }',
    telemetry ?? `telemetry: { mqtt: "${urlOf('all')}", homeAssistant: true, vda5050: "3.0" }`,
    'robots: [{ id: r1, board: virtual }]',
    'pads: [{ id: p1, board: virtual }]',
  ];
  writeFileSync(join(folder, 'swarm.yaml'), lines.join('\n'));
  return roostHere(['clean', ...args], { cwd: folder });
}

const topicsIn = (text: string): string[] => (text.match(/[^\s,]+(\/[\w.]+){3,}/g) ?? []).sort();

async function leave(messages: readonly RetainedMessage[]): Promise<void> {
  for (const { topic, payload } of messages) {
    await client.publishAsync(topic, Buffer.from(payload), { retain: true, qos: 1 });
  }
}

/** What the broker has, by the word of a client of its own. */
async function remaining(): Promise<string[]> {
  const found: string[] = [];
  const late = connectMqtt(urlOf('all'));
  onTestFinished(() => void late.end(true));
  let done = false;
  late.on('message', (topic, _, { retain }) => {
    if (retain) found.push(topic);
    else done = done || topic === 'end';
  });
  await late.subscribeAsync('#', { qos: 1 });
  // It comes after all that was kept.
  await late.publishAsync('end', 'x', { qos: 1 });
  await until('all has come', () => done);
  await late.endAsync(true);
  return found.sort();
}

const members = [
  ...memberLeaves('orchard', 'robots', 'r1', 'online').filter(
    ({ topic }) => !topic.startsWith('uagv'),
  ),
  ...memberLeaves('orchard', 'pads', 'p1', 'online'),
];
const gone = memberLeaves('orchard', 'robots', 'r9');
const foreign = [
  ...memberLeaves('mill', 'robots', 'r9'),
  announcementOf('orchard2', 'robots', 'r9'),
  kept('roost/mill/hub/state'),
  kept('zigbee2mqtt/lamp'),
];
const hub = [kept('roost/orchard/hub/state'), kept('roost/orchard/hub/health')];
const topicsOf = (...all: (readonly RetainedMessage[])[]) =>
  all
    .flat()
    .map(({ topic }) => topic)
    .sort();

test('lists a removed robot with --dry-run, then clears only its topics', async () => {
  await leave([...members, ...gone, ...foreign, ...hub]);
  const everything = topicsOf(members, gone, foreign, hub);

  const output = await clean(['--dry-run']);
  expect(output).toMatchObject({ code: 0, stderr: '' });
  expect(topicsIn(output.stdout)).toEqual(topicsOf(gone));
  expect(await remaining()).toEqual(everything);

  const done = await clean();
  expect(done).toMatchObject({ code: 0, stderr: '' });
  expect(topicsIn(done.stdout)).toEqual(topicsOf(gone));
  expect(await remaining()).toEqual(topicsOf(members, foreign, hub));

  const again = await clean();
  expect(again).toMatchObject({ code: 0, stdout: '' });
  expect(again.stderr).toContain(broker.url);
});

test('clears a removed robot that is online only with --force', async () => {
  await leave(memberLeaves('orchard', 'robots', 'r9', 'online'));
  const refused = await clean();
  expect(refused).toMatchObject({ code: 3, stdout: '' });
  expect(refused.stderr).toMatch(/\br9\b.*--force/);
  expect(await remaining()).toHaveLength(5);

  const forced = await clean(['--force', '--json']);
  expect(forced.code).toBe(0);
  expect(JSON.parse(forced.stdout)).toMatchObject({
    schemaVersion: 1,
    swarm: 'orchard',
    dryRun: false,
    online: ['r9'],
    topics: [
      {
        topic: 'homeassistant/device/orchard_r9/config',
        member: 'r9',
        why: expect.any(String),
      },
      { topic: 'uagv/v2/roost/orchard.r9/connection' },
      { topic: 'vda5050/v3/roost/orchard.r9/connection' },
      { topic: 'roost/orchard/robots/r9/state' },
      { topic: 'roost/orchard/robots/r9/availability' },
    ],
  });
  expect(await remaining()).toEqual([]);
});

test('--all clears every topic of the swarm, and none of other swarms', async () => {
  await leave([...members, ...gone, ...foreign, ...hub]);
  const refused = await clean(['--all']);
  expect(refused.code).toBe(3);
  expect(refused.stderr).toMatch(/\br1, p1\b.*--force/);

  const forced = await clean(['--all', '--force']);
  expect(forced.code).toBe(0);
  expect(forced.stdout.split('\n')).toHaveLength(topicsOf(members, gone, hub).length + 1);
  expect(await remaining()).toEqual(topicsOf(foreign));
});

test('escapes control characters in the topics that it prints', async () => {
  await leave([kept('roost/orchard/robots/\u202er9/state')]);
  const { stdout } = await clean();
  expect(stdout).toContain(' roost/orchard/robots/\\u{202e}r9/state ');
  expect(stdout).not.toContain('\u202e');
});

test('exits with 4 and lists the topics that the user may not clear', async () => {
  await leave(gone);
  const telemetry = `telemetry: { mqtt: "${urlOf('viewer')}" }`;
  const { code, stdout, stderr } = await clean([], telemetry);
  expect({ code, stdout }).toEqual({ code: 4, stdout: '' });
  expect(topicsIn(stderr)).toEqual(topicsOf(gone));
  expect(stderr).not.toContain(SECRET);
  expect(await remaining()).toHaveLength(gone.length);
});

test('exits with 4 if the broker is down or refuses the password', async () => {
  const port = await freePort();
  const nobody = await clean([], `telemetry: { mqtt: "mqtt://127.0.0.1:${port}" }`);
  expect(nobody).toMatchObject({ code: 4, stdout: '' });
  expect(nobody.stderr).toContain(`mqtt://127.0.0.1:${port}`);

  const refused = await clean(
    [],
    `telemetry: { mqtt: "mqtt://all:wrong@127.0.0.1:${broker.port}" }`,
  );
  expect(refused).toMatchObject({ code: 4, stdout: '' });
  expect(refused.stderr).toContain(brokerError(broker.url, NOT_AUTHORIZED));
});
