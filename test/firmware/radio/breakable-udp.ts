import type { UdpPlatform } from '../../../firmware/radio/transport.ts';
import { openUdpSockets, type UdpSocketOptions } from '../../../firmware/radio/udp/sockets.ts';

/** Real sockets that fail as a network interface does: open ones report errors, and binds fail. */
export function breakableUdp() {
  const opened: UdpSocketOptions[] = [];
  let failure: Error | null = null;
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
    udp,
    async fail() {
      failure = new Error('ENETDOWN');
      for (const { onError } of opened.splice(0)) onError(failure);
    },
    async restore() {
      failure = null;
    },
  };
}
