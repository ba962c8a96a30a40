/** The built-in broker delivers each message once, however closely another follows it. */

import { connectAsync, type IClientOptions, type MqttClient } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { startBroker } from '../../../tools/up/broker.ts';

const LEVELS = [0, 1, 2] as const;

interface Stage {
  /** `TOPIC PAYLOAD` of each message to a client with overlapping subscriptions. */
  readonly heard: string[];
  connect(options?: IClientOptions): Promise<MqttClient>;
  /** Resolves once that client has received a further message from `writer`. */
  flush(writer: MqttClient): Promise<void>;
}

async function openStage(): Promise<Stage> {
  const broker = await startBroker('127.0.0.1', 0);
  onTestFinished(() => broker.close());
  const connect: Stage['connect'] = async (options) => {
    const client = await connectAsync(broker.url, { reconnectPeriod: 0, ...options });
    onTestFinished(() => void client.end(true));
    return client;
  };
  const reader = await connect();
  const heard: string[] = [];
  let onFlushed = (): void => {};
  reader.on('message', (topic, payload) =>
    topic === 'flush' ? onFlushed() : heard.push(`${topic} ${payload}`),
  );
  await reader.subscribeAsync(['#', '+'], { qos: 1 });
  const flush: Stage['flush'] = (writer) =>
    new Promise((resolve) => {
      onFlushed = resolve;
      writer.publish('flush', '', { qos: 2 });
    });
  return { heard, connect, flush };
}

test.each(LEVELS.flatMap((first) => LEVELS.map((second) => [first, second] as const)))(
  'delivers bursts of retained QoS %i and ordinary QoS %i messages from two clients',
  async (first, second) => {
    const { heard, connect, flush } = await openStage();
    const writers = [await connect(), await connect()];
    const sent: string[] = [];
    const acknowledged: Promise<unknown>[] = [];
    for (const [id, writer] of writers.entries())
      for (let count = 0; count < 100; count += 1) {
        // An empty payload clears the retained message.
        const state = count % 3 === 0 ? '' : `${count}`;
        sent.push(`${id}-state ${state}`, `${id}-event ${count}`);
        acknowledged.push(
          writer.publishAsync(`${id}-state`, state, { qos: first, retain: true }),
          writer.publishAsync(`${id}-event`, `${count}`, { qos: second }),
        );
      }
    await Promise.all(acknowledged);
    for (const writer of writers) await flush(writer);
    // MQTT orders only the messages of one client with the same QoS.
    const streamOf = (line: string): string => line.slice(0, first === second ? 1 : 3);
    expect(Object.groupBy(heard, streamOf)).toEqual(Object.groupBy(sent, streamOf));
  },
);

test.each(LEVELS)('delivers a retained will with QoS %i', async (qos) => {
  const { heard, connect, flush } = await openStage();
  const will = { topic: 'r1', payload: Buffer.from('offline'), qos, retain: true };
  await connect({ clientId: 'r1', will });
  await flush(await connect({ clientId: 'r1' }));
  expect(heard).toEqual(['r1 offline']);
});
