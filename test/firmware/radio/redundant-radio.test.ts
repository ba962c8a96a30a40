/** A list of two brokers and a serial radio, on doubles that the test controls. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import type { BrokerLinkOptions } from '../../../firmware/mqtt/broker-link.ts';
import { loadRadio } from '../../../firmware/radio/open-radio.ts';
import { NO_CREDENTIALS } from '../../../firmware/settings/broker-url.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { Schedule } from '../../../sim/world/schedule.ts';
import { HEADER_BYTES } from '../../../src/wire/frame.ts';
import { ADMINISTRATOR } from '../../../src/wire/service-frames.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { withLines } from '../config/complaint.ts';

const file = join(scratchFolder(), 'swarm.yaml');
const TOPIC = 'roost/orchard/radio/east';

/** The serial port never finishes opening. */
async function open() {
  const links =
    '{ mqtt: "mqtt://a.invalid" }, { mqtt: "mqtt://b.invalid" }, { serial: { driver: xbee, path: p } }';
  writeFileSync(file, withLines({ radio: `radio: [${links}]` }));
  const config = loadSwarm(file, { env: {} });
  const timeline = new Schedule();
  const listener = { onFrame: vi.fn(), onDrop: vi.fn(), onLink: vi.fn() };
  const onNotice = vi.fn();
  const brokers: BrokerLinkOptions[] = [];
  const link = { publish: vi.fn(() => true), assure: () => true, close: vi.fn(async () => {}) };
  const openLink = (options: BrokerLinkOptions) => {
    brokers.push(options);
    return link;
  };
  const { radio } = (await loadRadio(config))({
    ...{ config, id: 'r1', credentials: NO_CREDENTIALS, listener, timeline },
    platform: {
      random: new RandomStream(1, 'radio'),
      openLink,
      openPort: () => new Promise(() => {}),
    },
    ...{ onNotice, onUnsent() {} },
  });
  return { radio, listener, brokers, link, timeline, onNotice };
}

test('the radio is up while at least one link is up', async () => {
  const { listener, brokers } = await open();
  const [a, b] = brokers as [BrokerLinkOptions, BrokerLinkOptions];
  const reported = () => listener.onLink.mock.calls.map(([up]) => up);
  a.onDown('refused');
  expect(reported()).toEqual([]);
  b.onUp();
  a.onUp();
  b.onDown('gone');
  expect(reported()).toEqual([true]);
  a.onDown('gone');
  expect(reported()).toEqual([true, false]);
});

test.each([
  ['it is gone', 'mqtt://a.invalid:1883: it is gone'],
  ['no broker listens at mqtt://a.invalid:1883', 'no broker listens at mqtt://a.invalid:1883'],
])('the notice for "%s" names its link once', async (reason, notice) => {
  const { brokers, onNotice } = await open();
  brokers[0]!.onDown(reason);
  expect(onNotice.mock.calls).toEqual([[notice]]);
});

test('the MTU is the smallest, and a longer frame travels on the links that can carry it', async () => {
  const { radio, link } = await open();
  expect(radio.mtuBytes).toBe(100);
  radio.send(new Uint8Array(101));
  expect(link.publish).toHaveBeenCalledTimes(2);
});

test("each of the administrator's identical retries is delivered once", async () => {
  const { listener, brokers } = await open();
  const frame = new Uint8Array(2 * HEADER_BYTES).with(5, ADMINISTRATOR);
  for (let retry = 0; retry < 5; retry += 1)
    for (const broker of brokers) broker.onMessage(TOPIC, frame, false);
  expect(listener.onFrame).toHaveBeenCalledTimes(5);
});

test('a stuck serial port neither delays closing the brokers nor blocks the stop', async () => {
  const { radio, link, timeline } = await open();
  const closing = radio.close();
  expect(link.close).toHaveBeenCalledTimes(2);
  timeline.run(2001, () => false);
  await closing;
});
