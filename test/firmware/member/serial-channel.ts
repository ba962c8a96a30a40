/** SiK radio modules on one shared channel: the ether of `roost ether`, in virtual time and without ptys. */

import { type SwarmConfig, serialLink } from '../../../firmware/config/swarm-config.ts';
import type { Port, PortListener } from '../../../firmware/radio/serial/port.ts';
import { Ether } from '../../../sim/devices/ether/ether.ts';
import { makeModule } from '../../../sim/devices/ether/modules/make.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';

export const SERIAL_RADIO = '{ serial: { driver: transparent, module: sik, path: ./ports/%id } }';

export class SerialChannel {
  private readonly members: readonly string[];
  private readonly ether: Ether;
  private readonly listeners = new Map<string, PortListener>();

  constructor(config: SwarmConfig, members: readonly string[], timeline: Timeline, seed: number) {
    const { driver: family, baud } = serialLink(config.links)!.serial;
    const profile = RADIO_PROFILES.sik;
    this.members = members;
    this.ether = new Ether({
      ...{ profile, family, timeline, seed, stations: members.length },
      makeModule: (ports, station) =>
        makeModule({ family, commands: 'sik', baud, profile }, ports, station),
      toHost: (station, bytes) => this.listeners.get(members[station]!)?.onData(bytes),
    });
    for (const station of members.keys()) this.ether.plug(station);
  }

  openPort(id: string, listener: PortListener): Port {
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
