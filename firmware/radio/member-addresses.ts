/** Where a zone's members listen, on a transport that gives each of them an address. */

import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { MemberAddress, Transport } from './transport.ts';
import { transportOf } from './transports.ts';
import { formatAddress } from './udp/address.ts';

export function unicastTransport({ links }: SwarmConfig): Transport | undefined {
  return links.map(transportOf).find(({ unicast }) => unicast);
}

/** By ID, for each member that runs a process. Empty if the zone has no such link. */
export function memberAddresses({ links, roster }: SwarmConfig): Map<string, MemberAddress> {
  const link = links.find((each) => transportOf(each).unicast);
  if (link === undefined) return new Map();
  const { addressOf } = transportOf(link).unicast!;
  const members = [...listedRobots(roster), ...listedPads(roster).filter(hasController)];
  return new Map(members.map(({ id }) => [id, addressOf(link, id)!]));
}

/** `loopback` is null for all addresses of this machine. */
export function portText({ title }: Transport, loopback: string | null, port: number): string {
  return `${title} port ${loopback === null ? port : formatAddress({ host: loopback, port })}`;
}

/** Completes a sentence that begins with `portText`. */
export function bindProblem(code: string): string {
  return code === 'EADDRINUSE' ? 'is in use by another program' : `cannot be opened (${code})`;
}
