/** The table of transports. A new transport is a record (transport.ts) and a row here. */

import { valueAt } from '../config/path.ts';
import type { LinkConfig } from '../config/swarm-config.ts';
import { mqttTransport } from './mqtt-transport.ts';
import { serialTransport } from './serial-transport.ts';
import type { RadioDevice, Transport } from './transport.ts';

/** In the order of the JSON Schema and of error messages. */
export const TRANSPORTS: readonly Transport[] = [mqttTransport, serialTransport];

export function transportOf(radio: LinkConfig): Transport {
  return TRANSPORTS.find(({ name }) => radio[name] !== undefined)!;
}

/**
 * The transport that a swarm file names. An invalid file with several is validated as the last of
 * them, and one with none as MQTT.
 */
export function transportIn(swarm: unknown): Transport {
  const isNamed = ({ name }: Transport) => valueAt(swarm, ['radio', name]) !== undefined;
  return TRANSPORTS.findLast(isNamed) ?? mqttTransport;
}

/** Undefined for a transport without a broker. */
export function radioBrokerUrl(radio: LinkConfig): string | undefined {
  return transportOf(radio).brokerUrl?.(radio);
}

/** Undefined for a transport without a device. */
export function radioDevice(radio: LinkConfig): RadioDevice | undefined {
  return transportOf(radio).device?.(radio);
}
