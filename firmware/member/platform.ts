/** What a member takes from its machine. Tests supply another platform to run members in virtual time. */

import { openBrokerLink } from '../mqtt/broker-link.ts';
import { type MonotonicClock, monotonicClock } from '../platform/clock.ts';
import { systemRandom } from '../platform/random.ts';
import { systemTimers } from '../platform/timer.ts';
import { openSerialPort } from '../radio/serial/serialport-port.ts';
import type { RadioPlatform } from '../radio/transport.ts';
import { type Disk, systemDisk } from '../store/disk.ts';
import { acquireIdentity, type Identity } from '../store/identity-lock.ts';
import type { TelemetryPlatform } from '../telemetry/telemetry.ts';
import { openTrace } from './trace.ts';

export interface Platform extends RadioPlatform, TelemetryPlatform {
  readonly clock: MonotonicClock;
  /** Holds the state folder: protocol state, pad memory, slots and received keys. */
  readonly disk: Disk;
  readonly acquireIdentity: (stateFolder: string, id: string) => Promise<Identity>;
  readonly openTrace: typeof openTrace;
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
