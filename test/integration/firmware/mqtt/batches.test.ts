/** A link with `batchMs` holds messages back, and still delivers all of them in order. */
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { openBrokerLink } from '../../../../firmware/mqtt/broker-link.ts';
import { startMosquitto } from '../../../support/mosquitto.ts';
import { until } from '../../../support/until.ts';

const BATCH_MS = 50;

test('messages that follow an idle moment wait for the batch, and a burst is complete', async () => {
  const broker = await startMosquitto();
  onTestFinished(() => broker.dispose());
  const received: { text: string; atMs: number }[] = [];
  let isUp = false;
  const link = openBrokerLink({
    url: broker.url,
    clientName: 'test',
    topics: ['t'],
    backlogBytes: 0,
    batchMs: BATCH_MS,
    onUp: () => {
      isUp = true;
    },
    onDown() {},
    onMessage: (_topic, payload) =>
      received.push({ text: Buffer.from(payload).toString(), atMs: performance.now() }),
  });
  onTestFinished(() => link.close());
  const client = await connectAsync(broker.url);
  onTestFinished(() => client.endAsync(true));
  await until('the connection', () => isUp);

  const sent = Array.from({ length: 900 }, (_, index) => `${index}`);
  for (const text of sent) client.publish('t', text);
  await until('all messages have arrived', () => received.length >= sent.length, 60_000);
  expect(received.map(({ text }) => text)).toEqual(sent);
  expect(received[1]!.atMs - received[0]!.atMs).toBeGreaterThan(BATCH_MS / 2);
});
