/** The feed as part of a member's telemetry (open-telemetry.ts). */

import { connect as connectMqtt, type MqttClient } from 'mqtt';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SwarmConfig, VdaVersion } from '../../../../../firmware/settings/swarm-config.ts';
import type { Command } from '../../../../../firmware/telemetry/command.ts';
import { loadIntegrations } from '../../../../../firmware/telemetry/integrations.ts';
import { openTelemetry } from '../../../../../firmware/telemetry/open-telemetry.ts';
import { FleetTool } from '../../../../firmware/telemetry/vda5050/fleet-tool.ts';
import { robotState } from '../../../../firmware/telemetry/vda5050/states.ts';
import { type Mosquitto, startMosquitto } from '../../../../support/mosquitto.ts';
import { ONE_KEY } from '../../../../support/one-key.ts';
import { until } from '../../../../support/until.ts';

let broker: Mosquitto;
let watcher: MqttClient;
const topics = new Set<string>();

beforeAll(async () => {
  broker = await startMosquitto();
  watcher = connectMqtt(broker.url);
  watcher.on('message', (topic) => topics.add(topic));
  await watcher.subscribeAsync('#', { qos: 1 });
});
afterAll(async () => {
  await watcher.endAsync(true);
  await broker.dispose();
});

async function open(
  kind: 'robots' | 'pads',
  id: string,
  vda5050: VdaVersion | null,
  signedCommands: string[] = [],
) {
  const commands: Command[] = [];
  const telemetry = { urls: [broker.url], gateway: null, homeAssistant: false, vda5050 };
  const made = openTelemetry({ telemetry, signedCommands } as unknown as SwarmConfig, {
    ...ONE_KEY,
    integrations: await loadIntegrations({ telemetry }),
    url: broker.url,
    swarm: 'orchard',
    kind,
    id,
    onCommand(command) {
      commands.push(command);
      return { status: 'ok' };
    },
    log: { info() {}, warn() {} },
  });
  made.state(robotState({ id }));
  return { ...made, commands };
}

test('robots publish the configured VDA 5050 version, and pads publish none', async () => {
  const all = [
    await open('robots', 'old', '2.1'),
    await open('robots', 'new', '3.0'),
    await open('robots', 'none', null),
    await open('pads', 'p1', '3.0'),
  ];
  const expected = [
    ...['old', 'new', 'none'].map((id) => `roost/orchard/robots/${id}/state`),
    'roost/orchard/pads/p1/state',
    'uagv/v2/roost/orchard.old/state',
    'vda5050/v3/roost/orchard.new/state',
  ];
  await until('all states', () => expected.every((topic) => topics.has(topic)));
  await Promise.all(all.map((each) => each.close()));
  const states = [...topics].filter((topic) => topic.endsWith('/state'));
  expect(states.sort()).toEqual(expected.sort());
});

test('an instant action becomes a command, and its result is published for the monitor', async () => {
  const tool = await FleetTool.start(broker.url, '3.0', 'orchard', 'r1');
  const robot = await open('robots', 'r1', '3.0');
  await until('its state', () => tool.states.length > 0);
  await tool.act({ a1: 'startCharging' });
  await until('it has come', () => robot.commands.length > 0);
  expect(robot.commands).toEqual([
    { verb: 'charge', pad: null, reason: null, by: 'VDA 5050', transaction: null },
  ]);
  await until('the reply', () => topics.has('roost/orchard/robots/r1/cmd/charge/reply'));
  await robot.close();
  await until('it is offline', () => tool.connectionStates.at(-1) === 'OFFLINE');
  expect(tool.problems).toEqual([]);
  await tool.close();
});

test('an instant action is refused if its command must be signed', async () => {
  const tool = await FleetTool.start(broker.url, '3.0', 'orchard', 'r2');
  const robot = await open('robots', 'r2', '3.0', ['charge']);
  await until('its state', () => tool.states.length > 0);
  await tool.act({ a1: 'startCharging' });
  await until('the reply', () => topics.has('roost/orchard/robots/r2/cmd/charge/reply'));
  expect(robot.commands).toEqual([]);
  await robot.close();
  await tool.close();
});
