/** `shutdown`, `top`, `hold`, `clean` and `doctor` on brokers that differ from Mosquitto. */

import { describe, expect, test } from 'vitest';
import { problemSensorDiscovery } from '../../firmware/telemetry/index.ts';
import type { Row } from '../../tools/doctor/row.ts';
import { type Quirks, type QuirkyBroker, RABBITMQ } from '../support/quirky-broker.ts';
import { scratchFolder } from '../support/scratch.ts';
import { memberLeaves } from '../tools/broker/clean/stage.ts';
import { expectShutdown, runMembers, setStatus, swarmOn } from './quirky-swarm.ts';

const scratch = scratchFolder();
const MEMBERS = ['robots/r1', 'robots/r2', 'pads/p1'];

describe('on a broker with retained messages only by name', () => {
  test('top shows who is online and who is not', async () => {
    const { broker, roost } = await swarmOn(scratch, RABBITMQ);
    setStatus(broker, MEMBERS, 'online');
    setStatus(broker, ['robots/r2'], 'offline');
    const { robots, pads } = JSON.parse((await roost('top', '--json')).stdout);
    expect([robots.r1.online, robots.r2.online, pads.p1.online]).toEqual([true, false, true]);
  });

  test('shutdown stops the robots of several zones', () => expectShutdown(scratch, 3, 4));
});

test('shutdown of a stopped swarm behind a gateway succeeds with a warning', async () => {
  const serial = {
    radio: { serial: { driver: 'transparent', path: './radio', module: 'hc12' } },
    timing: 'hc12',
  };
  const { broker, roost } = await swarmOn(scratch, {}, { gateway: 'p1' }, serial);
  setStatus(broker, MEMBERS, 'offline');
  const { code, stdout, stderr } = await roost('shutdown', '--json');
  expect(stderr).toMatchInlineSnapshot(`
    "roost: already offline: p1
    roost: unreachable because the gateway is offline: r1, r2; if these members are still running, start the gateway and try again
    roost: no members were stopped
    "
  `);
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { absent: ['r1', 'r2', 'p1'], left: {} }]);
});

describe('members without a status', () => {
  test('get commands, and are shut down', async () => {
    const { broker, roost } = await swarmOn(scratch, {});
    const running = runMembers(broker, MEMBERS);
    expect((await roost('hold', 'r1')).code).toBe(0);
    expect((await roost('shutdown')).code).toBe(0);
    expect(running.size).toBe(0);
  });

  test.each([
    ['have never started if the broker retains messages', {}, 0, { absent: ['p1'], left: {} }],
    [
      'may be running if it does not',
      { noRetain: true },
      5,
      { absent: [], left: { p1: expect.any(String) } },
    ],
  ])('that do not answer %s', async (_name, quirks, code, result) => {
    const { broker, roost } = await swarmOn(scratch, quirks);
    runMembers(broker, ['robots/r1', 'robots/r2']);
    const outcome = await roost('shutdown', '--json');
    expect([outcome.code, JSON.parse(outcome.stdout)]).toMatchObject([code, result]);
  });
});

describe('clean', () => {
  function leave(broker: QuirkyBroker, id: string, isKept = (_topic: string) => true): void {
    for (const { topic, payload } of memberLeaves('farm', 'robots', id))
      if (isKept(topic)) broker.publish(topic, Buffer.from(payload), true);
  }

  test('finds members by name, and reports that former ones have to be named', async () => {
    const { broker, roost } = await swarmOn(scratch, RABBITMQ);
    for (const id of ['r1', 'r8', 'r9']) leave(broker, id);
    broker.publish('roost/farm/hub/state', JSON.stringify({ robots: { r8: {} }, pads: {} }), true);
    const { code, stdout, stderr } = await roost('clean', '--all', '--json');
    expect([code, JSON.parse(stdout).complete]).toEqual([0, false]);
    expect(stderr).toContain('--member ID');
    expect([...broker.retained.keys()]).toEqual(Array(5).fill(expect.stringContaining('r9')));
    expect((await roost('clean', '--member', 'r9')).code).toBe(0);
    expect(broker.retained.size).toBe(0);
    expect((await roost('clean', '--member', 'r9/#')).code).toBe(2);
  });

  test.each<[string, Quirks]>([
    ['dots', { dots: 'refused' }],
    ['QoS 1', { noQos: true }],
    ['the unused VDA 5050 topics', { forbidden: /^(uagv|vda5050)/ }],
  ])('succeeds on a broker that refuses %s', async (_name, quirks) => {
    const { broker, roost } = await swarmOn(scratch, quirks);
    leave(broker, 'r9', (topic) => !topic.includes('.'));
    expect([(await roost('clean')).code, broker.retained.size]).toEqual([0, 0]);
  });

  test('clears what it may, and names the rest', async () => {
    const { broker, roost } = await swarmOn(scratch, { forbidden: /^homeassistant\/device\/farm/ });
    leave(broker, 'r9');
    const { code, stdout, stderr } = await roost('clean');
    const topic = 'homeassistant/device/farm_r9/config';
    expect([code, [...broker.retained.keys()]]).toEqual([4, [topic]]);
    expect(stdout).toContain('cleared roost/farm/robots/r9/state');
    expect(stdout).not.toContain(topic);
    expect(stderr).toContain(`cannot clear ${topic} on`);
  });

  test('knows custom serial numbers and the problem sensor', async () => {
    const telemetry = { vda5050: '2.1', vda5050SerialNumber: '%swarm_%id' };
    const { broker, roost } = await swarmOn(scratch, {}, telemetry);
    const kept = ['uagv/v2/roost/farm_r1/connection', 'uagv/v2/roost/farm_b_r1/connection'];
    const obsolete = ['uagv/v2/roost/farm.r1/connection', 'uagv/v2/roost/farm_r9/connection'];
    for (const topic of [
      ...kept,
      ...obsolete,
      'roost/farm/robots/r9/state',
      'roost/farm/hub/problem',
    ])
      broker.publish(topic, 'x', true);
    const { topic, payload } = problemSensorDiscovery('farm', '1');
    broker.publish(topic, JSON.stringify(payload), true);
    await roost('clean');
    expect([...broker.retained.keys()]).toEqual(kept);
  });
});

describe('doctor', () => {
  const VDA = { vda5050: '2.1' };
  const ANNOUNCED = { homeAssistant: true };

  test.each<[string, Quirks, object, RegExp[]]>([
    ['no limits', {}, { ...VDA, ...ANNOUNCED }, []],
    ['RabbitMQ', RABBITMQ, VDA, [/not by wildcard/, /replaces the dot.*vda5050SerialNumber/]],
    ['NATS 2.9', { dots: 'refused' }, VDA, [/refuses VDA 5050.*vda5050SerialNumber/]],
    ['NATS 2.9 without dots', { dots: 'refused' }, { ...VDA, vda5050SerialNumber: '%id' }, []],
    [
      'a packet limit',
      { maxPacketBytes: 5500 },
      ANNOUNCED,
      [/about 5\d\d\d bytes.*Home Assistant/],
    ],
    ['a packet limit that is enough', { maxPacketBytes: 5500 }, {}, []],
    ['a silent limit', { maxPayloadBytes: 200 }, {}, [/too small for.*states.*radio frames/]],
    ['no retain', { noRetain: true }, {}, [/does not store retained/]],
    ['no QoS 1', { noQos: true }, VDA, [/QoS 1/]],
    ['lost wills', { losesWills: true }, {}, [/does not publish last wills/]],
    ['no wildcards', { forbidden: /\+/ }, {}, [/not by wildcard/]],
  ])('on %s', async (_name, quirks, telemetry, expected) => {
    const { broker, roost } = await swarmOn(scratch, quirks, telemetry);
    const { code, stdout } = await roost('doctor', '--json');
    const warnings = (JSON.parse(stdout).rows as Row[])
      .filter(({ check }) => check === 'telemetry')
      .map(({ status, detail, mend }) => `${status} ${detail} ${mend}`);
    expect(warnings).toEqual(
      expected.map(({ source }) => expect.stringMatching(`^warn .*${source}`)),
    );
    expect([code, broker.retained.size]).toEqual([0, 0]);
    expect(broker.published.filter((topic) => !topic.startsWith('roost/farm/doctor/'))).toEqual([]);
  });
});
