/** Rules for a UDP link that need more of the swarm file than one zone's list of members. */

import type { Finding } from '../../config/finding.ts';
import { isMapping } from '../../config/path.ts';
import { linksIn, type WrittenLink } from '../transports.ts';
import { membersIn } from './validation.ts';

function udpLinksIn(swarm: unknown): WrittenLink[] {
  return linksIn(swarm).filter(({ transport }) => transport.name === 'udp');
}

/** Identical robots have no id until they have talked to each other, and so no address. */
export function udpWithIdenticalRobots(swarm: unknown, anonymous: boolean): Finding[] {
  const what = 'identical robots have no fixed IDs, so they cannot find each other over UDP';
  const fix =
    'list the robots, for example [{ ids: r1..12, board: ... }], or use MQTT or a serial radio';
  const links = anonymous ? udpLinksIn(swarm) : [];
  return links.map(({ path }) => ({ path, atKey: true, also: [['robots']], what, fix }));
}

/**
 * Zones may share one list of addresses. Removes the members of other zones from each zone's copy,
 * so that they are not reported as unknown.
 */
export function keepOwnUdpAddresses(zones: readonly unknown[]): void {
  const idsOf = (zone: unknown) => Object.values(membersIn(zone)).flat();
  const all = new Set(zones.flatMap(idsOf));
  for (const zone of zones)
    for (const { written } of udpLinksIn(zone)) {
      if (!isMapping(written)) continue;
      const own = new Set(idsOf(zone));
      for (const id of Object.keys(written)) if (all.has(id) && !own.has(id)) delete written[id];
    }
}
