/** The transport contract for lists of links, on real brokers and sockets. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { systemPlatform } from '../../../../firmware/member/platform.ts';
import { publishPacket } from '../../../../firmware/mqtt/packets.ts';
import { realTimeline } from '../../../../firmware/platform/timeline.ts';
import { loadRadio } from '../../../../firmware/radio/open-radio.ts';
import type { UdpPlatform } from '../../../../firmware/radio/transport.ts';
import { NO_CREDENTIALS } from '../../../../firmware/settings/broker-url.ts';
import type { LinkConfig } from '../../../../firmware/settings/swarm-config.ts';
import { type Air, allUp, radioContract, stationOn } from '../../../contracts/radio.ts';
import { withLines } from '../../../firmware/config/complaint.ts';
import { breakableUdp } from '../../../firmware/radio/breakable-udp.ts';
import { freePort } from '../../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../../support/mosquitto.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { loopbackAddresses } from '../../../support/udp-ports.ts';
import { until } from '../../../support/until.ts';

/** One link of a list, with what it takes to make it fail. */
interface Medium {
  readonly link: LinkConfig;
  readonly udp?: UdpPlatform;
  fail?(): Promise<void>;
  restore?(): Promise<void>;
  dispose?(): Promise<void>;
}

const IDS = ['r1', 'r2', 'p1'];
const folder = scratchFolder();

function brokerMedium(broker: Mosquitto): Medium {
  return {
    link: { mqtt: broker.url },
    fail: () => broker.kill(),
    restore: () => broker.restart(),
    dispose: () => broker.dispose(),
  };
}

const liveBroker = async () => brokerMedium(await startMosquitto());
const deadBroker = async () => ({ link: { mqtt: `mqtt://127.0.0.1:${await freePort()}` } });
const liveUdp = async () => ({ link: { udp: await loopbackAddresses(IDS) }, ...breakableUdp() });

async function deadUdp(): Promise<Medium> {
  const { link, udp, fail } = await liveUdp();
  await fail();
  return { link, udp };
}

/** The air fails when all of its media do. */
async function airOf(...media: readonly Medium[]): Promise<Air> {
  const file = join(mkdtempSync(join(folder, 'air-')), 'swarm.yaml');
  const radio = `radio: ${JSON.stringify(media.map(({ link }) => link))}`;
  writeFileSync(file, withLines({ radio }));
  const config = loadSwarm(file, { env: {} });
  const open = await loadRadio(config);
  const timeline = realTimeline();
  const udp = media.find((medium) => medium.udp)?.udp;
  const platform = { ...systemPlatform(), ...(udp && { udp }) };
  const all = async (action: 'fail' | 'restore' | 'dispose') => {
    await Promise.all(media.map((medium) => medium[action]?.()));
  };
  let stations = 0;
  return {
    open: (listener) =>
      open({
        ...{ config, id: IDS[stations++ % IDS.length]!, credentials: NO_CREDENTIALS },
        ...{ listener, timeline, platform, onNotice() {}, onUnsent() {} },
      }).radio,
    fail: () => all('fail'),
    restore: () => all('restore'),
    dispose() {
      timeline.close();
      return all('dispose');
    },
  };
}

for (const [name, first, second] of [
  ['two brokers', liveBroker, liveBroker],
  ['a dead broker and a live one', deadBroker, liveBroker],
  ['a broker and UDP', liveBroker, liveUdp],
  ['a dead broker and UDP', deadBroker, liveUdp],
  ['dead UDP and a broker', deadUdp, liveBroker],
] as const)
  radioContract(`a list of ${name}`, async () => airOf(await first(), await second()));

test('a flood on one broker leaves the event loop to the other links', async () => {
  const flooded = await startMosquitto();
  const air = await airOf(await deadBroker(), brokerMedium(flooded));
  onTestFinished(() => air.dispose());
  let [total, inThisTurn, mostInOneTurn] = [0, 0, 0];
  const onFrame = () => {
    if (inThisTurn === 0) setImmediate(() => (inThisTurn = 0));
    total += 1;
    inThisTurn += 1;
    mostInOneTurn = Math.max(mostInOneTurn, inThisTurn);
  };
  const station = stationOn((listener) => air.open({ ...listener, onFrame }));
  onTestFinished(() => station.radio.close());
  const client = await connectAsync(flooded.url);
  onTestFinished(() => client.endAsync(true));
  await allUp(station);

  const topic = Buffer.from('roost/orchard/radio/east');
  const packets = Array.from({ length: 900 }, (_, at) =>
    publishPacket(topic, Uint8Array.of(at >> 8, at & 255), false),
  );
  client.stream.write(Buffer.concat(packets));
  // The flood piles up in the socket while this process is busy.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await until('the flood has arrived', () => total === packets.length);
  expect(mostInOneTurn).toBeLessThan(300);
});
