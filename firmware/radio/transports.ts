/** The table of transports. A new transport is a record (transport.ts) and a row here. */

import { type Path, valueAt } from '../settings/path.ts';
import type { LinkConfig } from '../settings/swarm-config.ts';
import { mqttTransport } from './mqtt-transport.ts';
import { serialTransport } from './serial-transport.ts';
import type { RadioDevice, Transport } from './transport.ts';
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
