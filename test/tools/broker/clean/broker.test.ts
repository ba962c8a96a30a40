/** The broker of the demo, which answers in another order than Mosquitto, and many topics. */

import { connect as connectMqtt, type MqttClient } from 'mqtt';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { NO_CREDENTIALS } from '../../../../firmware/mqtt/broker-access.ts';
import { type CleanBroker, openCleanBroker } from '../../../../tools/broker/clean/broker.ts';
import { type AedesBroker, startAedes } from '../../../support/aedes-broker.ts';
import { until } from '../../../support/until.ts';

const MEMBERS = 1500;

let aedes: AedesBroker;
let member: MqttClient;
let broker: CleanBroker;

beforeAll(async () => {
  aedes = await startAedes();
  member = connectMqtt(aedes.url);
  await until('connected', () => member.connected);
  broker = await openCleanBroker({ url: aedes.url, credentials: NO_CREDENTIALS, quietMs: 300 });
});
afterAll(async () => {
  await broker[Symbol.asyncDispose]();
  await member.endAsync(true);
  await aedes.kill();
});

test('retained messages are found and cleared while a member keeps publishing', async () => {
  const topics = Array.from(
    { length: MEMBERS },
    (_, index) => `roost/orchard/robots/r${index}/state`,
  );
  await Promise.all(
    topics.map((topic) => member.publishAsync(topic, 'x', { retain: true, qos: 1 })),
  );
  const chatter = setInterval(() => member.publish('roost/orchard/robots/r0/event', '{}'), 20);
  onTestFinished(() => clearInterval(chatter));

  const filters = ['roost/orchard/robots/#', 'roost/orchard/+/r1/state'];
  const { messages: found } = await broker.readRetained(filters);
  expect(found.map(({ topic }) => topic).sort()).toEqual([...topics].sort());

  await broker.clear('roost/orchard/robots/r7/state');
  const { messages: left } = await broker.readRetained(filters);
  expect(left).toHaveLength(MEMBERS - 1);
  expect(left.map(({ topic }) => topic)).not.toContain('roost/orchard/robots/r7/state');
});

test('a lost connection to the broker is reported', async () => {
  const looking = broker.readRetained(['roost/#']);
  await aedes.kill();
  // The connection ends with a reset or a clean close, and each has its own message.
  await expect(looking).rejects.toThrow(aedes.url);
});
