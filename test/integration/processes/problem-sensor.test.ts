/** The swarm's problem sensor, as Home Assistant's user sees it on a broker with an access list. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { problemSensorTopics } from '../../../firmware/telemetry/index.ts';
import { brokerState } from '../../../tools/monitor/action.ts';
import {
  DISCOVERY_TOPIC,
  discoverySchema,
} from '../../firmware/telemetry/home-assistant/schema.ts';
import { type SecuredBroker, startSecuredBroker } from '../../support/secured-broker.ts';
import { until } from '../../support/until.ts';
import { killAll } from './run.ts';
import { roost } from './swarm.ts';

const TOPICS = problemSensorTopics('orchard');
const CONNECTED = brokerState({ up: true, reason: null });
const soon = (what: string, isSo: () => boolean) => until(what, isSo, 60_000);

async function connectAs(broker: SecuredBroker, id: string, topics: string[]) {
  const { user, password, caFile } = broker.credentials(id);
  const options = { username: user!, password: password!, ca: readFileSync(caFile!) };
  const client = await connectAsync(broker.url, options);
  onTestFinished(() => client.endAsync(true));
  const latest = new Map<string, string>();
  client.on('message', (topic, payload) => latest.set(topic, payload.toString()));
  await client.subscribeAsync(topics);
  return { client, latest };
}

async function startBroker(): Promise<SecuredBroker> {
  const broker = await startSecuredBroker();
  onTestFinished(() => broker.dispose());
  return broker;
}

function startMonitor({ file }: SecuredBroker) {
  const options = ['--http', '0', '--history', 'none', '--set', 'telemetry.homeAssistant=true'];
  const monitor = roost('monitor', ['monitor', '-c', file, ...options]);
  onTestFinished(() => killAll([monitor]));
  return monitor;
}

test('the sensor is announced, reports a dead robot, and is unavailable without the monitor', async () => {
  const broker = await startBroker();
  const { client, latest } = await connectAs(broker, 'homeassistant', Object.values(TOPICS));
  const robot = await connectAs(broker, 'r1', ['homeassistant/status']);
  const state = () => JSON.parse(latest.get(TOPICS.state) ?? '{}');
  const monitor = startMonitor(broker);
  await soon('the sensor is available', () => latest.get(TOPICS.availability) === 'online');
  expect(TOPICS.discovery).toMatch(DISCOVERY_TOPIC);
  discoverySchema.parse(JSON.parse(latest.get(TOPICS.discovery)!));
  expect(state()).toMatchObject({ problem: false, code: null, count: 0 });

  latest.delete(TOPICS.discovery);
  await client.publishAsync('homeassistant/status', 'online');
  await soon('the hub is connected', () => monitor.log().includes(CONNECTED));
  for (const payload of ['online', 'offline'])
    await robot.client.publishAsync('roost/orchard/robots/r1/availability', payload);
  await soon('the sensor shows a problem', () => state().problem);
  expect(state().message).toContain('r1');
  await soon('the sensor is announced again', () => latest.has(TOPICS.discovery));

  await killAll([monitor]);
  await soon('the sensor is unavailable', () => latest.get(TOPICS.availability) === 'offline');
  const next = startMonitor(broker);
  await soon('the sensor is back', () => latest.get(TOPICS.availability) === 'online');
  expect(state().problem).toBe(true);
  next.signal('SIGTERM');
  await soon('the sensor is unavailable', () => latest.get(TOPICS.availability) === 'offline');
});

test('the monitor stays connected if the access list lacks the topics of the sensor', async () => {
  const broker = await startBroker();
  const acl = join(broker.folder, 'broker', 'roost.acl');
  const lacking = readFileSync(acl, 'utf8').replace(
    /^.*(roost-orchard|\/status|\/problem).*\n/gm,
    '',
  );
  writeFileSync(acl, lacking);
  await broker.mosquitto.stop();
  await broker.mosquitto.restart();
  const { latest } = await connectAs(broker, 'viewer', ['roost/orchard/hub/#']);
  const monitor = startMonitor(broker);
  await soon('the hub publishes', () => latest.has('roost/orchard/hub/state'));
  await soon('the sensor publishes', () => latest.get(TOPICS.availability) === 'online');
  expect(monitor.log().split(CONNECTED).length - 1).toBe(1);
});
