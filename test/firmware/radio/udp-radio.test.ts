// The UDP link on real sockets, on loopback.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { systemPlatform } from '../../../firmware/member/platform.ts';
import { NO_CREDENTIALS } from '../../../firmware/mqtt/broker-url.ts';
import { realTimeline } from '../../../firmware/platform/timeline.ts';
import type { UdpPlatform } from '../../../firmware/radio/udp-platform.ts';
import { openUdpRadio } from '../../../firmware/radio/udp-radio.ts';
import { openUdpSockets, type UdpSocketOptions } from '../../../firmware/radio/udp-sockets.ts';
import { type Air, radioContract } from '../../contracts/radio.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { loopbackAddresses } from '../../support/udp-ports.ts';
import { withLines } from '../config/complaint.ts';

const IDS = ['r1', 'r2', 'p1'];
const folder = scratchFolder();

/** The medium fails as a network interface does: open sockets report errors, and binds fail. */
async function udpAir(hostOf: (id: string) => string): Promise<Air> {
  const link = { udp: await loopbackAddresses(IDS, hostOf) };
  const file = join(mkdtempSync(join(folder, 'air-')), 'swarm.yaml');
  writeFileSync(file, withLines({ radio: `radio: ${JSON.stringify(link)}` }));
  const config = loadSwarm(file, { env: {} });
  const timeline = realTimeline();
  const opened: UdpSocketOptions[] = [];
  let failure: Error | null = null;
  let stations = 0;
  const udp: UdpPlatform = {
    hostname: 'test',
    lookUp: () => () => {},
    async openSockets(options) {
      if (failure) throw failure;
      opened.push(options);
      return openUdpSockets(options);
    },
  };
  return {
    open: (listener) =>
      openUdpRadio(link, {
        ...{ config, id: IDS[stations++ % IDS.length]!, credentials: NO_CREDENTIALS },
        ...{ listener, timeline, platform: { ...systemPlatform(), udp } },
        onNotice() {},
        onUnsent() {},
      }),
    async fail() {
      failure = new Error('ENETDOWN');
      for (const { onError } of opened.splice(0)) onError(failure);
    },
    async restore() {
      failure = null;
    },
    dispose: async () => timeline.close(),
  };
}

radioContract('UDP over IPv4', () => udpAir(() => '127.0.0.1'));
radioContract('UDP over IPv6', () => udpAir(() => '[::1]'));
radioContract('UDP over both', () => udpAir((id) => (id === 'r2' ? '[::1]' : '127.0.0.1')));
