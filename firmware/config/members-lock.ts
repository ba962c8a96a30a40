/**
 * The file `members.lock`, in which `roost up` and `roost flash` cache each zone's numbering. It
 * lies beside the swarm file. Release 0.4.0 kept it in the state directory, which is still read.
 */

import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { parseJson } from '../../src/common/json.ts';
import { byName, fields, list, maybe, oneOf, TEXT } from '../../src/common/shape.ts';
import { attempt } from '../platform/errors.ts';
import { isNumbering, type Numbering } from '../settings/numbering.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { writeAtomically } from '../store/replace-file.ts';

export const MEMBERS_LOCK = 'members.lock';
/** Marks the state directory that a lock with an `origin` describes. */
const ORIGIN_FILE = 'members.origin';
const FORMAT = 'roost-members 1';

export interface ZoneLock {
  readonly members: Numbering;
  /** Only release 0.4.0 uses this list, and it requires the key. */
  readonly files: readonly string[];
  /** Boards have this numbering. Otherwise it only describes the members that `roost up` ran. */
  readonly deployed?: true | undefined;
  /** The `originOf` those members. */
  readonly origin?: string | undefined;
  /** The numbering of the boards, if those members have a different one. */
  readonly boards?: Numbering | undefined;
  /** Members whose lines are back, and which the running swarm has yet to accept. */
  readonly returning?: readonly string[] | undefined;
  /** Robots whose rank was edited, while the running swarm may have stored another one. */
  readonly reranked?: readonly string[] | undefined;
}

/** By `lockKey`. */
export type MembersLock = Readonly<Record<string, ZoneLock>>;

const ZONE = fields({
  files: list(TEXT),
  deployed: maybe(oneOf(true)),
  origin: maybe(TEXT),
  returning: maybe(list(TEXT)),
  reranked: maybe(list(TEXT)),
});
const LOCK = fields({ format: oneOf(FORMAT), zones: byName(ZONE) });

export function lockKey({ swarm, zone }: Pick<SwarmConfig, 'swarm' | 'zone'>): string {
  return `${swarm}/${zone}`;
}

type LockPlaces = Pick<SwarmConfig, 'file' | 'state'>;

export function lockPath({ file }: Pick<LockPlaces, 'file'>): string {
  return join(dirname(file), MEMBERS_LOCK);
}

/** Identifies a state directory on this computer. */
export function originOf({ state }: LockPlaces): string {
  return createHash('sha256').update(`${hostname()}\0${state}`).digest('hex').slice(0, 12);
}

interface FoundLocks {
  /** The one that was written last comes first. */
  readonly intact: readonly MembersLock[];
  /** The paths of the locks that exist but cannot be used. */
  readonly damaged: readonly string[];
}

export function readLocks(places: LockPlaces): FoundLocks {
  const paths = [...new Set([lockPath(places), join(places.state, MEMBERS_LOCK)])];
  // Tools write to the state directory only if they cannot write beside the swarm file.
  if (attempt(() => accessSync(dirname(places.file), constants.W_OK)) === null) paths.reverse();
  const lockAt = (path: string) => attempt(() => parseLock(readFileSync(path, 'utf8')));
  const found = paths.filter(existsSync).map((path) => ({ path, zones: lockAt(path) }));
  // Deleting the state directory starts a new swarm, to which the lock does not apply.
  const isObsolete = ({ origin }: ZoneLock): boolean =>
    origin === originOf(places) && !existsSync(join(places.state, ORIGIN_FILE));
  return {
    intact: found
      .flatMap(({ zones }) => (zones ? [Object.entries(zones)] : []))
      .map((zones) => Object.fromEntries(zones.filter(([, one]) => !isObsolete(one)))),
    damaged: found.flatMap(({ path, zones }) => (zones ? [] : path)),
  };
}

/** The entries for one zone, the most relevant first. */
export function zoneLocks({ intact }: FoundLocks, key: string): ZoneLock[] {
  return intact
    .flatMap((zones) => zones[key] ?? [])
    .sort((one, other) => Number(other.deployed ?? 0) - Number(one.deployed ?? 0));
}

/** Null if the text is damaged. */
export function parseLock(text: string): MembersLock | null {
  const value = parseJson(text.trim());
  if (!LOCK.fits(value)) return null;
  const { zones } = value as { readonly zones: MembersLock };
  const isValid = ({ members, boards = members }: ZoneLock): boolean =>
    isNumbering(members) && isNumbering(boards);
  return Object.values(zones).every(isValid) ? zones : null;
}

export function lockText(zones: MembersLock): string {
  const note = 'Roost maintains this file. Edit the swarm file instead.';
  return `${JSON.stringify({ format: FORMAT, note, zones }, null, 1)}\n`;
}

interface LockedZone {
  readonly config: SwarmConfig;
  readonly lock: ZoneLock;
}

/**
 * Records the numbering beside the swarm file, or in the state directory if that folder is
 * read-only. A configuration that is loaded afterward uses it.
 */
export function saveLock({ config, lock }: LockedZone): void {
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
