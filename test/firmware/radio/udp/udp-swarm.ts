/** Virtual swarms on a `UdpNetwork`. */

import { kindOf } from '../../../../src/wire/codec.ts';
import { type VirtualSwarm, withSwarm } from '../../member/virtual-swarm.ts';
import { type Datagram, PORT, UdpNetwork } from './network.ts';

export const UDP = `{ udp: "%id.test:${PORT}" }`;
export const OUTSIDER = { host: '10.0.0.66', port: PORT };
export const NEW_IP = '10.0.0.99';
export const OUTAGE_ALARMS = ['no-majority'] as const;

type Options = Partial<Parameters<typeof withSwarm>[0]>;
type Scenario = (swarm: VirtualSwarm, network: UdpNetwork) => Promise<void>;

export function withNetwork(options: Options, scenario: Scenario) {
  const defaults = { batteries: [34, 36, 38], speed: 60, radio: UDP };
  return withSwarm({ ...defaults, ...options }, (swarm) => scenario(swarm, new UdpNetwork(swarm)));
}

/** The scenario begins when every robot has charged once. */
export function withRunning(options: Options, scenario: Scenario) {
  return withNetwork(options, async (swarm, network) => {
    await swarm.startAll();
    await swarm.eachEnters();
    await scenario(swarm, network);
  });
}

export const kindIn = ({ bytes }: Datagram) => kindOf(bytes[0]! & 0x3f);
export const logOf = ({ log }: VirtualSwarm, id: string) =>
  log.flatMap(({ from, message }) => (from === id ? [message] : [])).join('\n');
