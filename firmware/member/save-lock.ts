/** Writes `members.lock`, for the tools and for members that were started by hand. */

import { existsSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Durable } from '../../src/protocol/index.ts';
import {
  lockKey,
  lockPath,
  lockText,
  MEMBERS_LOCK,
  ORIGIN_FILE,
  originOf,
  readLocks,
  type ZoneLock,
  zoneLocks,
} from '../config/members-lock.ts';
import { storedNumbering } from '../config/stored-numbering.ts';
import { isCompatible, numberingOf } from '../settings/numbering.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { writeAtomically } from '../store/replace-file.ts';

/**
 * Records the numbering beside the swarm file, or in the state directory if that folder is
 * read-only. A configuration that is loaded afterward uses it.
 */
export function saveLock({
  config,
  lock,
}: {
  readonly config: SwarmConfig;
  readonly lock: ZoneLock;
}): void {
  if (config.anonymous) return;
  const found = readLocks(config);
  const keys = found.intact.flatMap((zones) => Object.keys(zones));
  const zones = Object.fromEntries(keys.map((key) => [key, zoneLocks(found, key)[0]!]));
  const text = lockText({ ...zones, [lockKey(config)]: lock });
  const inState = (name: string): string => {
    mkdirSync(config.state, { recursive: true, mode: 0o700 });
    return join(config.state, name);
  };
  if (lock.origin === originOf(config)) writeFileSync(inState(ORIGIN_FILE), `${lock.origin}\n`);
  try {
    writeAtomically(lockPath(config), text);
  } catch {
    writeAtomically(inState(MEMBERS_LOCK), text);
    return;
  }
  const earlier = join(config.state, MEMBERS_LOCK);
  if (existsSync(earlier) && realpathSync(earlier) !== realpathSync(lockPath(config)))
    rmSync(earlier);
}

/** Records the numbers with which a member has joined, unless the zone has a lock. */
export function lockOwnNumbers(config: SwarmConfig, id: string, durable: Durable): void {
  const found = readLocks(config);
  if (found.damaged.length > 0 || zoneLocks(found, lockKey(config)).length > 0) return;
  const own = storedNumbering(new Map([[id, durable]]));
  if (own?.isDoubtful === false && isCompatible(own.members, numberingOf(config.roster)))
    saveLock({ config, lock: { members: own.members, files: [], origin: originOf(config) } });
}
