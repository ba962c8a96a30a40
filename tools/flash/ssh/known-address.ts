/** Finds a board's SSH address when the command line has none. */

import {
  findMember,
  IDENTICAL_ID,
  loadSwarm,
  loadZones,
  type SwarmConfig,
  sshAddressOf,
} from '../../../firmware/config/index.ts';
import { memberOf } from '../../../src/protocol/index.ts';

/** The member's zone, even if `set` selects another one. Throws a ConfigError. */
export function zoneWith(path: string, set: readonly string[], id: string): SwarmConfig {
  const isSelected = loadZones(path, { set }).some(({ roster }) => memberOf(roster, id) !== null);
  // Overrides of the selected zone may be invalid in another one.
  const applied = isSelected ? set : set.filter((one) => /^(ssh|swarm)=/.test(one));
  const zone = loadSwarm(path, { set: applied, member: id });
  if (!(zone.anonymous && id === IDENTICAL_ID)) findMember(zone, id);
  return zone;
}

export function knownAddress(zone: SwarmConfig, id: string): string | null {
  return sshAddressOf(zone, id);
}
