/** Chooses the UDP address of a new member, for a swarm file that lists addresses by member. */

import { configError, isDerivedAddress, type SwarmConfig } from '../../firmware/config/index.ts';
import { formatUdpAddress, isLoopbackHost } from '../../firmware/radio/index.ts';
import { udpAddresses } from '../doctor/udp-port.ts';

interface AddressRequest {
  /** The swarm file as the user named it. */
  readonly path: string;
  /** All zones, because they may share a machine. */
  readonly zones: readonly SwarmConfig[];
  readonly zone: SwarmConfig;
  /** The zone's `radio.udp` as it is written. */
  readonly udp: unknown;
  readonly id: string;
  /** False for a pad without a controller. */
  readonly hasProcess: boolean;
  /** The value of `--address`. */
  readonly given: string | undefined;
}

/** Null if the file needs no address for the member. Throws ConfigError. */
export function newUdpAddress(request: AddressRequest): string | null {
  const { path, zones, zone, udp, id, hasProcess, given } = request;
  if (typeof udp !== 'object' || !hasProcess) {
    if (given === undefined) return null;
    const why = !hasProcess
      ? `${id} has no controller`
      : udp === undefined
        ? `${path} has no UDP link`
        : `all members have the address ${udp}`;
    throw configError(
      '--address',
      `${id} does not need an address, because ${why}`,
      isDerivedAddress(udp) ? `omit --address, and add ssh to the line of ${id}` : 'omit --address',
    );
  }
  if (given !== undefined) return given;
  const [other, { host, port }] = [...udpAddresses(zone)].at(-1)!;
  if (isLoopbackHost(host)) {
    const ports = zones.flatMap((each) => [...udpAddresses(each).values()].map((at) => at.port));
    return formatUdpAddress({ host, port: Math.max(...ports) + 1 });
  }
  if (host.startsWith(`${other.toLowerCase()}.`))
    return formatUdpAddress({ host: id + host.slice(other.length), port });
  throw configError(
    path,
    `radio.udp lists an address for each member, so ${id} needs one`,
    `add --address HOST:${port}`,
  );
}
