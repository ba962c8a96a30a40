/** Finds a board's SSH address: on the command line, in the swarm file, or in the folder's record. */

import {
  boardOf,
  findMember,
  IDENTICAL_ID,
  parseSshAddress,
  SSH_FORMS,
  type SwarmConfig,
  sshAddressOf,
  sshDestination,
} from '../../../firmware/config/index.ts';
import { UserError } from '../../../firmware/index.ts';
import { memberOf } from '../../../src/protocol/index.ts';
import { readRecord, updateRecord } from '../../swarm-file/record.ts';
import {
  namedBoards,
  type SwarmFile,
  selectedZone,
  selectedZones,
} from '../../swarm-file/swarm-file.ts';
import { FlashError } from '../flash-error.ts';

export interface AddressOptions extends Partial<SwarmFile> {
  /** The value of --ssh. */
  readonly ssh?: string | undefined;
}

/** The address of a member of any zone. Throws if it is unknown or invalid. */
export function addressOf(
  { ssh, config = 'swarm.yaml', set = [], text }: AddressOptions,
  id: string,
): string {
  if (ssh !== undefined) return boardAddress(ssh, id);
  const zone = zoneWith({ config, set, text }, id);
  const address = knownAddress(zone, id);
  if (address !== null) return boardAddress(address, id);
  const fix = zone.ssh
    ? `add "ssh: pi@${id}.local" to its entry`
    : 'add the line "ssh: pi@%id.local"';
  const problem = isIdentical(zone, id)
    ? 'identical robots have no SSH address in the swarm file; use'
    : `${config} has no SSH address for ${id}; ${fix} with your login and hostname, or use`;
  throw new UserError(`${problem} --ssh user@host`, 'usage');
}

/** Every board to be reached needs an address that no other member has. Null stands for all boards. */
export function checkAddresses(
  file: SwarmFile,
  only: string | null,
  without: readonly string[],
): void {
  const { config } = file;
  const named = () =>
    selectedZones(file).flatMap((zone) => namedBoards(zone, without).map((id) => ({ zone, id })));
  const ids = only === null ? named().map(({ id }) => id) : [only];
  const targets = ids.map((id) => ({ id, address: addressOf(file, id) }));
  const listed = named().map(({ zone, id }) => ({ id, address: sshAddressOf(zone, id) }));
  for (const { id, address } of targets) {
    const other = [...targets, ...listed].find((one) => one.id !== id && one.address === address);
    if (other !== undefined)
      throw new UserError(
        `${config}: ${id} and ${other.id} have the same SSH address, ${address}, but only unwired pads of one zone can share a board; use %id, as in "ssh: pi@%id.local", or set ssh for each member`,
        'config',
      );
  }
}

/** Warnings about the boards of `zone` whose address is that of a board in one of the other zones. */
export function sharedAcrossZones(zone: SwarmConfig, others: readonly SwarmConfig[]): string[] {
  const addresses = (one: SwarmConfig) =>
    namedBoards(one, []).flatMap((id) => {
      const address = sshAddressOf(one, id);
      return address === null ? [] : [[address, id] as const];
    });
  const own = new Map(addresses(zone));
  return others
    .flatMap(addresses)
    .flatMap(([address, other]) =>
      own.has(address)
        ? `${other} and ${own.get(address)} have the same SSH address, ${address}, which roost flash refuses, because they are in different zones; give each its own board`
        : [],
    );
}

/** The member's zone, even if `set` selects another one. Throws a ConfigError. */
function zoneWith(file: SwarmFile, id: string): SwarmConfig {
  const { set } = file;
  const isSelected =
    !set.some((one) => one.startsWith('zone=')) ||
    selectedZones(file).some(({ roster }) => memberOf(roster, id) !== null);
  // Overrides of the selected zone may be invalid in another one.
  const applied = isSelected ? set : set.filter((one) => /^(ssh|swarm)=/.test(one));
  const zone = selectedZone({ ...file, set: applied }, { member: id });
  if (!(zone.anonymous && id === IDENTICAL_ID)) findMember(zone, id);
  return zone;
}

/** The address in the swarm file, or else the one that this folder remembers. */
export function knownAddress(zone: SwarmConfig, id: string): string | null {
  if (isIdentical(zone, id)) return null;
  return (
    sshAddressOf(zone, id) ??
    readRecord(zone.file).addressOf({ swarm: zone.swarm, id: boardOf(zone, id) })
  );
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

/** Throws a FlashError for an address that ssh would reject or read as an option. */
export function boardAddress(typed: string, id: string): string {
  const address = typed.replaceAll('%id', id);
  if (parseSshAddress(address) !== null) return sshDestination(address);
  throw new FlashError('refused', `'${address}' is not a valid SSH address; ${SSH_FORMS}`);
}

/** Whether the address is a template for several members. */
export function namesMembers(typed: string): boolean {
  return typed.includes('%id');
}
