/** Entry point for opening and describing the transports that carry frames. */

export { longestSilenceMs } from '../settings/defaults.ts';
export { openRadio } from './open-radio.ts';
export { capacityText, radioCapacity, radioWarnings, sharedProfile } from './radio-fit.ts';
export type { SerialConfig } from './serial/modules.ts';
export { portConflictOf } from './serial/silence-watch.ts';
export type { Transport } from './transport.ts';
export {
  bindProblem,
  linksIn,
  memberAddresses,
  portText,
  radioBrokerUrl,
  radioBrokerUrls,
  radioDevice,
  transportOf,
  unicastTransport,
  type WrittenLink,
} from './transports.ts';
export {
  formatAddress,
  isLoopbackHost,
  literalIp,
  type UdpAddress,
} from './udp/address.ts';
export { type LookUpHosts, lookUpHosts } from './udp/lookup.ts';
export { loopbackToListenOn } from './udp/resolver.ts';
export { openUdpSockets } from './udp/sockets.ts';
