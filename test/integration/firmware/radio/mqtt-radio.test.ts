import dns from 'node:dns';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectMqtt, type MqttClient } from 'mqtt';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  MQTT_MTU_BYTES,
  type MqttRadioOptions,
  openMqttRadio,
} from '../../../../firmware/radio/mqtt-radio.ts';
import { parseBrokerUrl } from '../../../../firmware/settings/broker-url.ts';
import {
  type Air,
  allUp,
  isUp,
  radioContract,
  type Station,
  stationOn,
} from '../../../contracts/radio.ts';
import { startAedes } from '../../../support/aedes-broker.ts';
import {
  brokerError,
  CONNECTION_REFUSED,
  HTTP_NOT_FOUND,
  NO_CONNACK,
  NOT_AUTHORIZED,
} from '../../../support/broker-error.ts';
import { freePort } from '../../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../../support/mosquitto.ts';
import { inOwnTime } from '../../../support/own-time.ts';
import { startTcpProxy, type TcpProxy } from '../../../support/tcp-proxy.ts';
import { until } from '../../../support/until.ts';

const topic = 'roost/orchard/radio/east';
const quick = { firstRetryMs: 20, longestRetryMs: 100 };

function radioOn(url: string, connect: MqttRadioOptions['connect'] = quick): Station {
  const station = stationOn((listener) => openMqttRadio({ url, topic, listener, connect }));
  onTestFinished(() => station.radio.close());
  return station;
}

function clientOn(url: string): MqttClient {
  const client = connectMqtt(url);
  onTestFinished(() => client.endAsync(true));
  return client;
}

async function startBroker(...options: Parameters<typeof startMosquitto>): Promise<Mosquitto> {
  const broker = await startMosquitto(...options);
  onTestFinished(() => broker.dispose());
  return broker;
}

async function startProxy(port: number): Promise<TcpProxy> {
  const proxy = await startTcpProxy(port);
  onTestFinished(() => proxy.close());
  return proxy;
}

radioContract('the MQTT radio, through Mosquitto,', async (): Promise<Air> => {
  const broker = await startMosquitto();
  return {
    open: (listener) => openMqttRadio({ url: broker.url, topic, listener, connect: quick }),
    fail: () => broker.kill(),
    restore: () => broker.restart(),
    dispose: () => broker.dispose(),
  };
});

radioContract("the MQTT radio, through Mosquitto's WebSocket,", async (): Promise<Air> => {
  const broker = await startMosquitto({ webSocket: true });
  const url = broker.webSocketUrl;
  return {
    open: (listener) => openMqttRadio({ url, topic, listener, connect: quick }),
    fail: () => broker.kill(),
    restore: () => broker.restart(),
    dispose: () => broker.dispose(),
  };
});

radioContract('the MQTT radio, through aedes,', async (): Promise<Air> => {
  const broker = await startAedes();
  return {
    open: (listener) => openMqttRadio({ url: broker.url, topic, listener, connect: quick }),
    fail: () => broker.kill(),
    restore: () => broker.restart(),
    dispose: () => broker.kill(),
  };
});

describe('with a running broker', () => {
  let broker: Mosquitto;
  beforeAll(async () => {
    broker = await startMosquitto();
  });
  afterAll(() => broker.dispose());

  test('frames are limited in size, not retained, and sent with QoS 0', async () => {
    const seen: { qos: number; retain: boolean; bytes: number }[] = [];
    const other = clientOn(broker.url);
    await new Promise((resolve) => other.once('connect', resolve));
    await other.subscribeAsync('roost/#', { qos: 2 });
    other.on('message', (_topic, payload, { qos, retain }) => {
      seen.push({ qos, retain, bytes: payload.length });
    });
    const a = radioOn(broker.url);
    await allUp(a);
    for (const length of [1, 100, 127, 128, MQTT_MTU_BYTES]) a.radio.send(new Uint8Array(length));
    await until('all are seen', () => seen.length === 5);
    expect(seen.map(({ bytes }) => bytes)).toEqual([1, 100, 127, 128, MQTT_MTU_BYTES]);
    for (const { qos, retain } of seen) expect({ qos, retain }).toEqual({ qos: 0, retain: false });
    a.radio.send(new Uint8Array(MQTT_MTU_BYTES + 1)); // is not even sent
    // Nothing is left for those who come later.
    const late = clientOn(broker.url);
    late.on('message', (_topic, payload) =>
      seen.push({ qos: -1, retain: true, bytes: payload.length }),
    );
    await late.subscribeAsync('#', { qos: 0 });
    await sleep(100);
    expect(seen).toHaveLength(5);
  });

  test('retained, foreign and oversized messages are not heard', async () => {
    const other = clientOn(broker.url);
    await other.publishAsync(topic, 'old', { qos: 1, retain: true });
    const a = radioOn(broker.url);
    await allUp(a);
    await other.publishAsync(`${topic}/deeper`, 'foreign', { qos: 1 });
    await other.publishAsync(topic, Buffer.alloc(MQTT_MTU_BYTES + 1), { qos: 1 });
    await other.publishAsync(topic, Buffer.alloc(100_000), { qos: 1 });
    await other.publishAsync(topic, 'end', { qos: 1 });
    await until('the last is heard', () => a.heard.length > 0);
    expect(a.heard).toEqual([Buffer.from('end').toString('hex')]);
    await other.publishAsync(topic, '', { qos: 1, retain: true });
  });

  test('a flood arrives in order, and later frames still pass', async () => {
    const [a, b] = [radioOn(broker.url), radioOn(broker.url)];
    await allUp(a, b);
    for (let i = 0; i < 20_000; i++) a.radio.send(Uint8Array.of(i >> 8, i & 255, 1, 1, 1, 1));
    await until('a later frame passes', () => {
      a.radio.send(Uint8Array.of(255, 255, 255));
      return b.heard.includes('ffffff');
    });
    expect(b.heard.indexOf('ffffff')).toBeGreaterThan(100);
    expect(b.heard).toEqual([...b.heard].sort());
  });

  test('the radio reconnects after the broker restarts', async () => {
    const [a, b] = [radioOn(broker.url, {}), radioOn(broker.url, {})];
    await allUp(a, b);
    for (let round = 0; round < 2; round++) {
      await broker.kill();
      await until('both tell it', () => !isUp(a) && !isUp(b));
      expect(a.links.at(-1)!.reason).toContain(broker.url);
      await broker.restart();
      await allUp(a, b);
    }
  });
});

describe('a network that drops every packet', () => {
  test('is detected, and frames sent into it are not delivered when it recovers', async () => {
    const broker = await startBroker();
    const proxy = await startProxy(broker.port);
    const url = `mqtt://127.0.0.1:${proxy.port}`;
    const a = radioOn(url, { ...quick, keepaliveSeconds: 1, connectTimeoutMs: 1000 });
    const b = radioOn(broker.url);
    await allUp(a, b);
    const reported = a.links.length;
    proxy.blackhole();
    for (let i = 0; i < 10; i++) a.radio.send(Uint8Array.of(0xdd, i));
    await until('it is noticed', () => !isUp(a));
    expect(a.links[reported]).toEqual({ up: false, reason: expect.stringContaining(url) });
    await sleep(100);
    proxy.heal();
    await allUp(a);
    a.radio.send(Uint8Array.of(1));
    await until('the next passes', () => b.heard.includes('01'));
    await sleep(100);
    expect(b.heard).toEqual(['01']);
  });

  test('is reported once while connecting, and does not block closing', async () => {
    const broker = await startBroker();
    const proxy = await startProxy(broker.port);
    proxy.blackhole();
    const url = `mqtt://127.0.0.1:${proxy.port}`;
    const a = radioOn(url, { ...quick, connectTimeoutMs: 100 });
    await until('it is told', () => a.links.length > 0);
    expect(a.links[0]).toEqual({ up: false, reason: brokerError(url, NO_CONNACK) });
    await sleep(300);
    expect(a.links).toHaveLength(1); // once, not at each try
    proxy.heal();
    await allUp(a);
    proxy.blackhole();
    await inOwnTime(500, () => a.radio.close());
  });
});

describe('the radio reports the reason if', () => {
  async function reasonOf(url: string, connect: MqttRadioOptions['connect'] = quick) {
    const station = radioOn(url, connect);
    await until('a reason is told', () => station.links.length > 0);
    await sleep(200);
    await station.radio.close();
    expect(station.links).toHaveLength(1);
    expect(station.links[0]!.up).toBe(false);
    return station.links[0]!.reason;
  }

  /** A server that speaks another protocol may answer, reset or close, so each retry may have another reason. */
  async function firstReasonOf(url: string) {
    const station = radioOn(url);
    await until('a reason is reported', () => station.links.length > 0);
    expect(station.links[0]!.up).toBe(false);
    return station.links[0]!.reason;
  }

  test('the connection is refused', async () => {
    const port = await freePort();
    for (const url of [
      `mqtt://robot:secret@127.0.0.1:${port}`,
      `ws://robot:secret@localhost:${port}/mqtt`,
    ]) {
      const reason = await reasonOf(url);
      expect(reason).toBe(brokerError(url, CONNECTION_REFUSED));
      expect(reason).not.toContain('secret');
    }
  });

  test.each(['ENOTFOUND', 'EAI_AGAIN'])('the name lookup fails with %s', async (code) => {
    const error = Object.assign(new Error(`getaddrinfo ${code}`), { code });
    const fail = (_host: string, _options: object, done: (error: Error) => void) =>
      process.nextTick(done, error);
    const lookup = vi.spyOn(dns, 'lookup').mockImplementation(fail as never);
    onTestFinished(() => lookup.mockRestore());
    const url = 'mqtt://nowhere.invalid';
    expect(await reasonOf(url)).toBe(brokerError(url, error));
    expect(lookup).toHaveBeenCalled();
  });

  test('the user name or password is wrong', async () => {
    const broker = await startBroker({ users: { robot: 'p@ss:wörd' } });
    const at = `127.0.0.1:${broker.port}`;
    for (const credentials of ['robot:wrong@', 'nobody:wrong@']) {
      expect(await reasonOf(`mqtt://${credentials}${at}`)).toBe(
        brokerError(broker.url, NOT_AUTHORIZED),
      );
    }
    const good = radioOn(`mqtt://robot:${encodeURIComponent('p@ss:wörd')}@${at}`);
    await allUp(good);
  });

  test('the server does not use TLS', async () => {
    const broker = await startBroker();
    const reason = await firstReasonOf(`mqtts://127.0.0.1:${broker.port}`);
    expect(reason).toContain(`mqtts://127.0.0.1:${broker.port}`);
  });

  test('the server does not use MQTT', async () => {
    const { createServer } = await import('node:http');
    const server = createServer((_request, response) => response.writeHead(404).end());
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => {
      server.closeAllConnections();
      server.close();
    });
    const { port } = server.address() as { port: number };
    const url = `ws://127.0.0.1:${port}/mqtt`;
    expect(await reasonOf(url)).toBe(brokerError(url, HTTP_NOT_FOUND));
    expect(await firstReasonOf(`mqtt://127.0.0.1:${port}`)).toContain(`127.0.0.1:${port}`);
  });

  test.each(['http://host', 'nonsense', 'mqtt://robot:secret@', 'mqtt://host/path'])(
    'the URL %s is invalid',
    async (url) => {
      const reason = await reasonOf(url);
      expect(reason).toBe(parseBrokerUrl(url));
      expect(reason).not.toContain('secret');
    },
  );
});
