/** The members' UDP addresses, and whether this machine can listen at one of them. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  formatUdpAddress,
  openUdpSockets,
  type UdpAddress,
  udpAddressOf,
} from '../../firmware/radio/index.ts';
import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';

/** By id, for each member that runs a process. Empty if the zone has no UDP link. */
export function udpAddresses({ links, roster }: SwarmConfig): Map<string, UdpAddress> {
  const link = links.find((each) => each.udp !== undefined);
  if (link === undefined) return new Map();
  const pads = listedPads(roster).filter(hasController);
  return new Map([...listedRobots(roster), ...pads].map(({ id }) => [id, udpAddressOf(link, id)!]));
}

/** `loopback` is null for all addresses of this machine. */
export function udpPortText(loopback: string | null, port: number): string {
  return `UDP port ${loopback === null ? port : formatUdpAddress({ host: loopback, port })}`;
}

/** Opens the port as a member does, and closes it. Resolves with the error code, or null. */
export async function udpBindError(loopback: string | null, port: number): Promise<string | null> {
  try {
    await (await openUdpSockets({ loopback, port, onDatagram() {}, onError() {} })).close();
    return null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? String(error);
  }
}

export function udpBindProblem(loopback: string | null, port: number, code: string): string {
  const why = code === 'EADDRINUSE' ? 'is in use by another program' : `cannot be opened (${code})`;
  return `${udpPortText(loopback, port)} ${why}`;
}
