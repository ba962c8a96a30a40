/** Transparent radio modules on one shared channel: the ether of `roost ether`, in virtual time and without ptys. */

import { sharedProfile } from '../../../firmware/radio/radio-fit.ts';
import type { Port, PortListener } from '../../../firmware/radio/serial/port.ts';
import { type SwarmConfig, serialLink } from '../../../firmware/settings/swarm-config.ts';
import { Ether } from '../../../sim/emulators/ether/ether.ts';
import { makeModule, ptyCommandsOf } from '../../../sim/emulators/ether/modules/make.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';

export const SERIAL_RADIO = '{ serial: { driver: transparent, module: sik, path: ./ports/%id } }';

export class SerialChannel {
  readonly ether: Ether;
  /** The members whose serial device does not exist. */
  readonly missing = new Set<string>();
  private readonly members: readonly string[];
  private readonly listeners = new Map<string, PortListener>();

  constructor(config: SwarmConfig, members: readonly string[], timeline: Timeline, seed: number) {
    const { serial } = serialLink(config.links)!;
    const { driver: family, baud } = serial;
    const commands = ptyCommandsOf(serial.driver === 'transparent' ? serial.module.kind : 'none');
    const profile = sharedProfile(config)!;
    this.members = members;
    this.ether = new Ether({
      ...{ profile, family, timeline, seed, stations: members.length },
      makeModule: (ports, station) =>
        makeModule({ family, commands, baud, profile }, ports, station),
      toHost: (station, bytes) => this.listeners.get(members[station]!)?.onData(bytes),
    });
    for (const station of members.keys()) this.ether.plug(station);
  }

  openPort(id: string, listener: PortListener): Port | string {
    if (this.missing.has(id)) return `there is no port ./ports/${id}`;
    this.listeners.set(id, listener);
    return {
      write: (bytes) => this.ether.onBytesFromHost(this.members.indexOf(id), bytes),
      setLine: async () => false,
      readLine: async () => null,
      setBaud: async () => true,
      close: async () => this.closePort(id),
    };
  }

  closePort(id: string): void {
    this.listeners.delete(id);
  }

  /** The two members no longer hear each other. */
  cut(one: string, other: string): void {
    this.ether.cut(this.members.indexOf(one), this.members.indexOf(other));
  }
}
