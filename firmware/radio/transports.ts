/** The table of transports. A new transport is a record (transport.ts) and a row here. */

import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';
import { type Path, valueAt } from '../settings/path.ts';
import type { LinkConfig, SwarmConfig } from '../settings/swarm-config.ts';
import { mqttTransport } from './mqtt-transport.ts';
import { serialTransport } from './serial-transport.ts';
import type { RadioDevice, Transport } from './transport.ts';
import { formatAddress, type UdpAddress } from './udp/address.ts';
import { udpTransport } from './udp-transport.ts';

/** In the order of the JSON Schema and of error messages. */
export const TRANSPORTS: readonly Transport[] = [mqttTransport, serialTransport, udpTransport];

export function transportOf(radio: LinkConfig): Transport {
  return TRANSPORTS.find(({ name }) => radio[name] !== undefined)!;
}

/** A link as the swarm file writes it. */
export interface WrittenLink {
  readonly transport: Transport;
  /** The path of the transport's key: `radio.mqtt`, or `radio.1.mqtt` in a list. */
  readonly path: Path;
  /** The value at `path`, which may be invalid or missing. */
  readonly written: unknown;
}

/**
 * The links that a swarm file names, at least one. An invalid link with several transports is
 * validated as the last of them, and one with none as MQTT.
 */
export function linksIn(swarm: unknown): WrittenLink[] {
  const radio = valueAt(swarm, ['radio']);
  const isList = Array.isArray(radio) && radio.length > 0;
  const entries: Path[] = isList ? radio.map((_, index) => ['radio', index]) : [['radio']];
  return entries.map((entry) => {
    const isNamed = ({ name }: Transport) => valueAt(swarm, [...entry, name]) !== undefined;
    const transport = TRANSPORTS.findLast(isNamed) ?? mqttTransport;
    const path = [...entry, transport.name];
    return { transport, path, written: valueAt(swarm, path) };
  });
}

/** The brokers of all MQTT links, in the order of the file. */
export function radioBrokerUrls(links: readonly LinkConfig[]): string[] {
  return links.flatMap((link) => radioBrokerUrl(link) ?? []);
}

/** Undefined for a transport without a broker. */
export function radioBrokerUrl(radio: LinkConfig): string | undefined {
  return transportOf(radio).brokerUrl?.(radio);
}

/** Undefined for a transport without a device. */
export function radioDevice(radio: LinkConfig): RadioDevice | undefined {
  return transportOf(radio).device?.(radio);
}

export function unicastTransport({ links }: SwarmConfig): Transport | undefined {
  return links.map(transportOf).find(({ unicast }) => unicast);
}

/** By ID, for each member that runs a process. Empty if the zone has no such link. */
export function memberAddresses({ links, roster }: SwarmConfig): Map<string, UdpAddress> {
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
