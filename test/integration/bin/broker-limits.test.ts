/** Real members and `doctor` on a Mosquitto with limits, and on one with Roost's access list. */

import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import type { Row } from '../../../tools/doctor/row.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { startSecuredBroker } from '../../support/secured-broker.ts';
import { until } from '../../support/until.ts';
import { linkSwarm } from '../../tools/link-swarm.ts';
import { killAll, run } from '../processes/run.ts';

const scratch = scratchFolder();
const TIMEOUT_MS = 60_000;

const brokerRows = (stdout: string) =>
  (JSON.parse(stdout).rows as Row[]).filter(({ check }) => check.includes('telemetry'));

test.each([
  'max_packet_size 4000',
  'message_size_limit 4000',
  'retain_available false',
  'max_qos 0',
])('with %s, the log and doctor name the setting, and a robot still works', async (line) => {
  const setting = line.split(' ')[0]!;
  const broker = await startMosquitto({ lines: [line] });
  onTestFinished(() => broker.dispose());
  const mqtt = broker.url;
  const swarm = linkSwarm(
    scratch,
    { mqtt },
    {
      telemetry: { mqtt, homeAssistant: true, vda5050: '2.1' },
      robots: [{ id: 'r1', board: 'virtual' }],
    },
  );
  const client = await connectAsync(mqtt);
  onTestFinished(() => client.endAsync(true));
  const topics = new Set<string>();
  client.on('message', (topic) => topics.add(topic));
  await client.subscribeAsync('#');
  const robot = run('r1', [ROOST, 'robot', 'r1', '-c', swarm.file]);
  onTestFinished(() => killAll([robot]));

  await until('the log names the fix', () => robot.log().includes(setting), TIMEOUT_MS);
  const states = ['roost/farm/robots/r1/state', 'uagv/v2/roost/farm.r1/state'];
  await until('states arrive', () => states.every((topic) => topics.has(topic)), TIMEOUT_MS);
  const { code, stdout } = await swarm.roost('doctor', '--json');
  expect(code).toBe(0);
  expect(stdout).toMatch(/passed: [^"]*MQTT 5/);
  expect(brokerRows(stdout)).toContainEqual(
    expect.objectContaining({ status: 'warn', mend: expect.stringContaining(setting) }),
  );
  expect((await swarm.roost('hold', 'r1', '--patience', '30s')).code).toBe(0);
  expect(robot.log().match(/telemetry: connected/g)!.length).toBeLessThanOrEqual(5);
});

test('every user of the generated access list passes all tests of doctor', async () => {
  const broker = await startSecuredBroker();
  onTestFinished(() => broker.dispose());
  for (const user of ['r1', 'p1', 'monitor', 'administrator']) {
    const args = ['doctor', '--json', '--as', user, '--set', 'telemetry.vda5050="2.1"'];
    const { stdout } = await roostHere(args, { cwd: broker.folder });
    // Four features are tested, and one that cannot be tested is left out of the list.
    const features = brokerRows(stdout).map(({ detail }) => detail.split('; ').at(-1)!.split(', '));
    expect(features.map(({ length }) => length)).toEqual([4]);
  }
});
