/** The transport contract for lists of links, on real brokers. */

import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import type { LinkConfig, SwarmConfig } from '../../../../firmware/config/swarm-config.ts';
import { NO_CREDENTIALS } from '../../../../firmware/mqtt/broker-url.ts';
import { publishPacket } from '../../../../firmware/mqtt/publish-packet.ts';
import { realTimeline } from '../../../../firmware/platform/timeline.ts';
import { loadRadio } from '../../../../firmware/radio/open-radio.ts';
import { type Air, allUp, radioContract, stationOn } from '../../../contracts/radio.ts';
import { freePort } from '../../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../../support/mosquitto.ts';
import { until } from '../../../support/until.ts';

/** The medium fails when all of `brokers` do. The links in `broken` never work. */
async function airOf(brokers: readonly Mosquitto[], broken: readonly LinkConfig[]): Promise<Air> {
  const links = [...broken, ...brokers.map(({ url }) => ({ mqtt: url }))];
  const config = { swarm: 's', zone: 'z', links, relays: [] } as unknown as SwarmConfig;
  const open = await loadRadio(config);
  const timeline = realTimeline();
  const all = async (act: (broker: Mosquitto) => Promise<void>) => {
    await Promise.all(brokers.map(act));
  };
  return {
    open: (listener) =>
      open({
        ...{ config, id: 'r1', credentials: NO_CREDENTIALS, listener, timeline },
        ...{ onNotice() {}, onUnsent() {} },
      }).radio,
    fail: () => all((broker) => broker.kill()),
    restore: () => all((broker) => broker.restart()),
    dispose() {
      timeline.close();
      return all((broker) => broker.dispose());
    },
  };
}

radioContract('a list of two brokers', async () =>
  airOf([await startMosquitto(), await startMosquitto()], []),
);

radioContract('a list whose first broker is dead', async () =>
  airOf([await startMosquitto()], [{ mqtt: `mqtt://127.0.0.1:${await freePort()}` }]),
);

test('a flood on one broker leaves the event loop to the other links', async () => {
  const flooded = await startMosquitto();
  const air = await airOf([flooded], [{ mqtt: `mqtt://127.0.0.1:${await freePort()}` }]);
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

  const topic = Buffer.from('roost/s/radio/z');
  const packets = Array.from({ length: 900 }, (_, at) =>
    publishPacket(topic, Uint8Array.of(at >> 8, at & 255), false),
  );
  client.stream.write(Buffer.concat(packets));
  // The flood piles up in the socket while this process is busy.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await until('the flood has arrived', () => total === packets.length);
  expect(mostInOneTurn).toBeLessThan(300);
});
