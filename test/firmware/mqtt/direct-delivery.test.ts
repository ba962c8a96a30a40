import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { generate } from 'mqtt-packet';
import { expect, test } from 'vitest';
import { Client } from '../../../firmware/mqtt/open-client.ts';
import { deliverDirectly } from '../../../firmware/mqtt/packets.ts';

const CONNACK = generate({ cmd: 'connack', returnCode: 0, sessionPresent: false });
const publish = (topic: string, payload: Buffer, retain = false) =>
  generate({ cmd: 'publish', topic, payload, retain, qos: 0, dup: false });
const SHORT = publish('a', Buffer.from('b'));

/** Each group of chunks arrives in one turn of the event loop. */
async function receive(groups: Buffer[][]) {
  const stream = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() });
  const client = new Client(() => stream, { reconnectPeriod: 0, keepalive: 0 });
  const messages: { topic: string; payload: string; isDirect: boolean }[] = [];
  const errors: Error[] = [];
  const note = (isDirect: boolean) => (topic: string, payload: Buffer) =>
    void messages.push({ topic, payload: payload.toString('hex'), isDirect });
  client.on('message', note(false)).on('error', (error) => errors.push(error));
  deliverDirectly(client, note(true));
  for (const group of [[CONNACK], ...groups]) {
    for (const chunk of group) stream.push(chunk);
    await nextTurn();
  }
  client.end(true);
  return { messages, errors };
}

test('messages arrive once and in order, however the stream is cut', async () => {
  // The payloads look like packets, which a reader that has lost its place would deliver.
  const message = fc.record({
    topic: fc.constantFrom('a', 'roost/größe'),
    payload: fc.constantFrom(0, 6, 124, 125, 16_380, 16_381).map((n) => Buffer.alloc(n, SHORT)),
    retain: fc.boolean(),
  });
  const cut = fc.tuple(fc.integer({ min: 1, max: 150 }), fc.boolean());
  const property = fc.property(fc.array(message), fc.array(cut), async (sent, cuts) => {
    let rest = Buffer.concat(sent.map((one) => publish(one.topic, one.payload, one.retain)));
    const groups: Buffer[][] = [[]];
    for (const [length, endsGroup] of cuts) {
      groups.at(-1)!.push(rest.subarray(0, length));
      rest = rest.subarray(length);
      if (endsGroup) groups.push([]);
    }
    const { messages } = await receive([...groups, [rest], [SHORT]]);
    expect(messages).toMatchObject([
      ...sent.map(({ topic, payload }) => ({ topic, payload: payload.toString('hex') })),
      { topic: 'a', isDirect: true },
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

test('a packet whose topic exceeds its length is left to the client, which reports it', async () => {
  const { messages, errors } = await receive([[Buffer.of(0x30, 3, 0, 2, 97)]]);
  expect(messages).toEqual([]);
  expect(errors).toHaveLength(1);
});
