/** The transport `radio: { udp: ... }`: each member sends every frame directly to all others. */

import { described } from '../settings/schema-kit.ts';
import type { LinkConfigs } from '../settings/swarm-config.ts';
import type { Transport } from './transport.ts';
import { udpAddressOf } from './udp/address.ts';
import { deriveAddresses, keepOwnAddresses, udpWarnings, validateUdp } from './udp/validation.ts';

/** One `host:port` with `%id` in it, or the `host:port` of each member by its id. */
export type UdpAddresses = string | Readonly<Record<string, string>>;

declare module '../settings/swarm-config.ts' {
  interface LinkConfigs {
    udp: { readonly udp: UdpAddresses };
  }
}

export const udpTransport: Transport<LinkConfigs['udp']> = {
  name: 'udp',
  title: 'UDP',
  example: '{ udp: "%id.local:7440" }',
  isSharedChannel: false,
  unicast: {
    addressOf: udpAddressOf,
    async bindError(loopback, port) {
      const { openUdpSockets } = await import('./udp/sockets.ts');
      try {
        await (await openUdpSockets({ loopback, port, onDatagram() {}, onError() {} })).close();
        return null;
      } catch (error) {
        return (error as NodeJS.ErrnoException).code ?? String(error);
      }
    },
  },
  derive: deriveAddresses,
  narrowToZone: keepOwnAddresses,
  settings: ({ z }) => ({
    schema: described(
      z.union([
        z.string().meta({ examples: ['%id.local:7440'] }),
        z.record(z.string(), z.string().meta({ examples: ['r1.local:7440'] })),
      ]),
      "The UDP addresses of the members. Use one host:port pattern, in which %id is replaced with each member's ID and %host with the host of its ssh address, or map each ID to a host:port.",
      '%id.local:7440',
    ),
    validate: validateUdp,
    warnings: udpWarnings,
    resolve: (udp: UdpAddresses) => ({ udp }),
  }),
  describe({ udp }) {
    if (typeof udp === 'string') return `UDP at ${udp}`;
    const addresses = Object.entries(udp).map(([id, address]) => `${id} at ${address}`);
    const more = addresses.length > 3 ? ` and ${addresses.length - 2} more` : '';
    return `UDP, ${(more ? addresses.slice(0, 2) : addresses).join(', ')}${more}`;
  },
  describeBriefly: ({ udp }) => (typeof udp === 'string' ? `UDP at ${udp}` : 'UDP'),
  toJson: ({ udp }) => ({ udp }),
  async load(link) {
    const { openUdpRadio } = await import('./udp/radio.ts');
    return (options) => ({ radio: openUdpRadio(link, options), serial: null });
  },
};
