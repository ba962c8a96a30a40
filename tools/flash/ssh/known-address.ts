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
import { readRecord, updateRecord } from '../base/record.ts';

/** The member's zone, even if `set` selects another one. Throws a ConfigError. */
export function zoneWith(path: string, set: readonly string[], id: string): SwarmConfig {
  const isSelected =
    !set.some((one) => one.startsWith('zone=')) ||
    loadZones(path, { set }).some(({ roster }) => memberOf(roster, id) !== null);
  // Overrides of the selected zone may be invalid in another one.
  const applied = isSelected ? set : set.filter((one) => /^(ssh|swarm)=/.test(one));
  const zone = loadSwarm(path, { set: applied, member: id });
  if (!(zone.anonymous && id === IDENTICAL_ID)) findMember(zone, id);
  return zone;
}

/** The address in the swarm file, or else the one that this folder remembers. */
export function knownAddress(zone: SwarmConfig, id: string): string | null {
  if (isIdentical(zone, id)) return null;
  return sshAddressOf(zone, id) ?? readRecord(zone.file).addressOf({ swarm: zone.swarm, id });
}

/** Lets later commands omit --ssh, as the advice in alarms does. */
export function rememberAddress(zone: SwarmConfig, id: string, typed: string): void {
  if (isIdentical(zone, id) || sshAddressOf(zone, id) !== null) return;
  try {
    updateRecord(zone.file, (record) => record.setAddress({ swarm: zone.swarm, id }, typed));
  } catch {
    // Recording the deployment warns about a file that cannot be written.
  }
}

/** Identical robots share one ID, which therefore names no board. */
export function isIdentical({ anonymous, roster }: SwarmConfig, id: string): boolean {
  return Boolean(anonymous) && !roster.pads.some((pad) => pad.id === id);
}
