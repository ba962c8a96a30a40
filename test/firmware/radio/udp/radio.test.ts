// The UDP link on real sockets, on loopback.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { systemPlatform } from '../../../../firmware/member/platform.ts';
import { realTimeline } from '../../../../firmware/platform/timeline.ts';
import { openUdpRadio } from '../../../../firmware/radio/udp/radio.ts';
import { NO_CREDENTIALS } from '../../../../firmware/settings/broker-url.ts';
import { type Air, radioContract } from '../../../contracts/radio.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { loopbackAddresses } from '../../../support/udp-ports.ts';
import { withLines } from '../../config/complaint.ts';
import { breakableUdp } from '../breakable-udp.ts';

const IDS = ['r1', 'r2', 'p1'];
const folder = scratchFolder();

async function udpAir(hostOf: (id: string) => string): Promise<Air> {
  const link = { udp: await loopbackAddresses(IDS, hostOf) };
  const file = join(mkdtempSync(join(folder, 'air-')), 'swarm.yaml');
  writeFileSync(file, withLines({ radio: `radio: ${JSON.stringify(link)}` }));
  const config = loadSwarm(file, { env: {} });
  const timeline = realTimeline();
  const { udp, fail, restore } = breakableUdp();
  let stations = 0;
  return {
    open: (listener) =>
      openUdpRadio(link, {
        ...{ config, id: IDS[stations++ % IDS.length]!, credentials: NO_CREDENTIALS },
        ...{ listener, timeline, platform: { ...systemPlatform(), udp } },
        onNotice() {},
        onUnsent() {},
      }),
    fail,
    restore,
    dispose: async () => timeline.close(),
  };
}

radioContract('UDP over IPv4', () => udpAir(() => '127.0.0.1'));
radioContract('UDP over IPv6', () => udpAir(() => '[::1]'));
radioContract('UDP over both', () => udpAir((id) => (id === 'r2' ? '[::1]' : '127.0.0.1')));
