import { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { publishPacket } from '../../../firmware/mqtt/packets.ts';
import { openMqttRadio } from '../../../firmware/radio/mqtt-radio.ts';
import { allUp, type Station, stationOn } from '../../contracts/radio.ts';
import { normalize } from '../../support/messages.ts';
import { inOwnTime } from '../../support/own-time.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { until } from '../../support/until.ts';
import { linkTo } from './link.ts';

const utf8 = (text: string) => new TextEncoder().encode(text);

afterEach(() => void vi.restoreAllMocks());

function radioOn(url: string): Station {
  const station = stationOn((listener) => openMqttRadio({ url, topic: 't', listener }));
  onTestFinished(() => station.radio.close());
  return station;
}

test.each([
  [
    'the given limits',
    { firstRetryMs: 40, longestRetryMs: 200 },
    [20, 80, 80, 200, 100, 200, 100, 200],
  ],
  ['the default limits', {}, [50, 200, 200, 800, 800, 3200, 2500, 5000]],
])('retries with a growing, jittered backoff within %s', async (_what, limits, expected) => {
  const broker = await QuirkyBroker.start({ refusesConnections: true });
  const connectTimeoutMs = 60_000;
  let draws = 0;
  // The draws alternate between the shortest wait (half) and the longest.
  vi.spyOn(Math, 'random').mockImplementation(() => draws % 2);
  const waits: number[] = [];
  const setTimer = globalThis.setTimeout;
  vi.spyOn(globalThis, 'setTimeout').mockImplementation(((callback: () => void, ms: number) => {
    if (ms >= connectTimeoutMs) return setTimer(callback, ms);
    waits.push(ms);
    draws += 1;
    return setTimer(callback, 0);
  }) as typeof setTimeout);
  const link = linkTo(broker.url, { timing: { ...limits, connectTimeoutMs } });
  await until('eight retries', () => waits.length >= 8);
  expect(waits.slice(0, 8)).toEqual(expected);
  // The reason is reported once, not for each try.
  expect(link.told).toEqual([expect.stringContaining(broker.url)]);
});

test('suggests a duplicate client ID if the broker closes every connection immediately', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const link = linkTo(broker.url, {
    timing: { firstRetryMs: 5, longestRetryMs: 5 },
    onUp: () => broker.sockets.at(-1)!.end(),
  });
  await until('three reasons', () => link.told.length >= 3);
  expect(link.told[1]).toBe(link.told[0]);
  expect(normalize(link.told.slice(1, 3))).toMatchInlineSnapshot(`
    [
      "the broker at mqtt://127.0.0.1:<port> closed the connection",
      "the broker at mqtt://127.0.0.1:<port> keeps closing the connection right after accepting it, possibly because of a duplicate client ID. Check that no other process is running as this member, and remove use_username_as_clientid from mosquitto.conf if it is set",
    ]
  `);
});

test('does not reconnect after close', async () => {
  const broker = await QuirkyBroker.start({ refusesConnections: true });
  const link = linkTo(broker.url, { timing: { firstRetryMs: 20 } });
  await until('a try', () => broker.connections >= 1);
  await link.close();
  await link.close();
  // A connection that was opened before the close may still reach the broker, so count the calls.
  const connect = vi.spyOn(Socket.prototype, 'connect');
  await sleep(150);
  expect(connect).not.toHaveBeenCalled();
});

test('drops messages instead of queueing them if the broker stops reading', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const link = linkTo(broker.url);
  await until('up', () => link.told.includes('up'));
  broker.sockets[0]!.pause();
  const payload = new Uint8Array(10_000);
  let taken = 0;
  for (let i = 0; i < 3000; i++) {
    if (link.publish(utf8('t'), payload, false)) taken += 1;
    if (i % 100 === 0) await sleep(1);
  }
  // The system's own buffers take some megabytes; the process keeps next to nothing.
  expect(taken).toBeGreaterThan(0);
  expect(taken).toBeLessThan(2000);
  expect(link.publish(utf8('t'), payload, false)).toBe(false);
  await inOwnTime(500, () => link.close());
});

test('the socket does not hold small frames back (TCP_NODELAY)', async () => {
  const setNoDelay = vi.spyOn(Socket.prototype, 'setNoDelay');
  const broker = await QuirkyBroker.start({ stalls: true });
  const link = linkTo(broker.url);
  await until('up', () => link.told.includes('up'));
  const port = Number(new URL(broker.url).port);
  const set = setNoDelay.mock.contexts.map((socket, i) => ({
    port: (socket as Socket).remotePort,
    on: setNoDelay.mock.calls[i]?.[0],
  }));
  expect(set).toContainEqual({ port, on: true });
});

test('a frame is on its way when send returns', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const write = vi.spyOn(Socket.prototype, 'write');
  const station = radioOn(broker.url);
  await allUp(station);
  write.mockClear();
  station.radio.send(Uint8Array.of(7));
  expect(write.mock.calls.map(([chunk]) => chunk)).toEqual([
    publishPacket(utf8('t'), Uint8Array.of(7), false),
  ]);
  expect((write.mock.contexts[0] as Socket).writableLength).toBe(0);
});

test('a link that joins its writes sends the messages of one step together, after that step', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const link = linkTo(broker.url, { joinsWrites: true });
  await until('up', () => link.told.includes('up'));
  const writev = vi.spyOn(Socket.prototype, '_writev');
  for (const text of ['one', 'two']) link.publish(utf8('t'), utf8(text), false);
  expect(writev).not.toHaveBeenCalled();
  await new Promise(process.nextTick);
  expect(writev.mock.calls.map(([chunks]) => chunks.length)).toEqual([2]);
});

test('ignores messages that it has not subscribed to', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const station = radioOn(broker.url);
  await allUp(station);
  broker.write(publishPacket(utf8('other'), utf8('foreign'), false));
  broker.write(publishPacket(utf8('t'), utf8('ok'), false));
  await until('the right one is heard', () => station.heard.length > 0);
  expect(station.heard).toEqual([Buffer.from('ok').toString('hex')]);
});

test('garbage from the broker ends the connection, not the process', async () => {
  const broker = await QuirkyBroker.start({ stalls: true });
  const link = linkTo(broker.url, { timing: { firstRetryMs: 20, longestRetryMs: 40 } });
  await until('up', () => link.told.includes('up'));
  broker.write(Uint8Array.of(0xf7, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01));
  await until('up again', () => link.told.filter((each) => each === 'up').length === 2);
  expect(link.told[1]).toContain(broker.url);
});
