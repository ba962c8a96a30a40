/** The transport contract for lists of links, on real brokers. */

import type { LinkConfig, SwarmConfig } from '../../../../firmware/config/swarm-config.ts';
import { NO_CREDENTIALS } from '../../../../firmware/mqtt/broker-url.ts';
import { realTimeline } from '../../../../firmware/platform/timeline.ts';
import { loadRadio } from '../../../../firmware/radio/open-radio.ts';
import { type Air, radioContract } from '../../../contracts/radio.ts';
import { freePort } from '../../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../../support/mosquitto.ts';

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
