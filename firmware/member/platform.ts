/** What a member takes from its machine. Tests supply another platform to run members in virtual time. */

import type { Random } from '../../src/runtime/ports.ts';
import { type OpenLink, openBrokerLink } from '../mqtt/broker-link.ts';
import { type MonotonicClock, monotonicClock } from '../platform/clock.ts';
import { systemRandom } from '../platform/random.ts';
import { systemTimers, type Timers } from '../platform/timer.ts';
import type { OpenPort } from '../radio/serial/port.ts';
import { openSerialPort } from '../radio/serial/serialport-port.ts';
import type { UdpPlatform } from '../radio/udp/platform.ts';
import { type Disk, systemDisk } from '../store/disk.ts';
import { acquireIdentity, type Identity } from '../store/identity-lock.ts';
import { openTrace } from './trace.ts';

export interface Platform {
  readonly clock: MonotonicClock;
  /** Milliseconds since 1970. */
  readonly wallMs: () => number;
  readonly timers: Timers;
  readonly random: Random;
  /** Holds the state folder: protocol state, pad memory, slots and received keys. */
  readonly disk: Disk;
  readonly acquireIdentity: (stateFolder: string, id: string) => Promise<Identity>;
  readonly openTrace: typeof openTrace;
  /** Opens every MQTT connection: radio, telemetry and commands, gateway, VDA 5050. */
  readonly openLink: OpenLink;
  /** Opens the port of a serial radio. */
  readonly openPort: OpenPort;
  /** The network of a UDP link. Defaults to the system's. */
  readonly udp?: UdpPlatform;
}

export function systemPlatform(): Platform {
  return {
    clock: monotonicClock(),
    wallMs: Date.now,
    timers: systemTimers,
    random: systemRandom(),
    disk: systemDisk,
    acquireIdentity,
    openTrace,
    openLink: openBrokerLink,
    openPort: openSerialPort,
  };
}
