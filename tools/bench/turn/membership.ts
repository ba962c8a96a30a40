/**
 * Decides whether the bench may join the swarm as its robot. That needs the robot's own state: with
 * any other, the swarm would conclude that the robot has lost its disk.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findMember, IDENTICAL_ID, type SwarmConfig } from '../../../firmware/config/index.ts';
import { ConfigError, nodeCrypto } from '../../../firmware/index.ts';
import {
  loadKeyFile,
  loadStartConfig,
  storedStates,
  Travel,
  type ZoneMembership,
  zoneIn,
} from '../../../firmware/member/index.ts';
import { type MemberIndex, memberId } from '../../../src/protocol/index.ts';
import { decodeSlotLedger } from '../../../src/runtime/slots-file.ts';
import { SWARM_FILE } from '../../flash/etc/etc-files.ts';
import { readRecord } from '../../swarm-file/record.ts';

/** Whether the folder of this swarm file has flashed the member onto a board. */
export function isFlashed({ file, swarm }: SwarmConfig, id: string): boolean {
  return readRecord(file).has({ swarm, id }, SWARM_FILE);
}

/**
 * Why the bench cannot join, or null. It only reads files. `isInstalled` says whether this board runs
 * that robot, and is null on any other machine.
 */
export function joinObstacle(
  config: SwarmConfig,
  id: string,
  isInstalled: boolean | null,
): string | null {
  if (isInstalled === null && isFlashed(config, id))
    return 'it runs on its own board; add --ssh to test it there';
  const runsHere = config.anonymous
    ? storedSlot(config) !== null
    : (isInstalled ?? belongsHere(config, id));
  if (!runsHere) return 'it has never run on this machine';
  try {
    loadKeyFile(config, config.anonymous ? IDENTICAL_ID : id);
    return null;
  } catch (error) {
    if (error instanceof ConfigError) return `its key is unusable (${error.message})`;
    throw error;
  }
}

/** A robot that has never run anywhere belongs with the other members on this machine. */
function belongsHere(config: SwarmConfig, id: string): boolean {
  const states = storedStates(config);
  const self = findMember(config, id);
  const isKnown = [...states.values()].some(({ peers }) => peers[self] !== undefined);
  return states.has(id) || (states.size > 0 && !isKnown);
}

function storedSlot({ state }: SwarmConfig): MemberIndex | null {
  try {
    const ledger = decodeSlotLedger(
      nodeCrypto,
      readFileSync(join(state, `${IDENTICAL_ID}.places`)),
    );
    return ledger.state === 'intact' && ledger.book.settled ? ledger.book.place : null;
  } catch {
    return null;
  }
}

/** An identical robot is the member of its slot, whichever ID was typed. */
export function ownId(config: SwarmConfig, typed: string): string {
  const slot = config.anonymous ? storedSlot(config) : null;
  return slot === null ? typed : memberId(config.roster, slot);
}

/** The zone and number with which the robot's member would start. Rejects with ConfigError. */
export async function loadMembership(
  file: string,
  id: string,
  set: readonly string[],
): Promise<ZoneMembership> {
  const load = (zone?: string): Promise<SwarmConfig> =>
    loadStartConfig(file, { member: id, zone, set, release: null, onStale() {} });
  const config = await load();
  const travel = new Travel({ config, self: findMember(config, id) }, load);
  if (zoneIn(set) === undefined) await travel.resume();
  return travel.current;
}
