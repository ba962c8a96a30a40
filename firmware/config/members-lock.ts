/** The file `members.lock`, in which `roost up` and `roost flash` record each zone's numbering. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { NAME_PATTERN } from '../../src/protocol/index.ts';
import { byName, fields, list, maybe, oneOf, TEXT, WHOLE } from '../../src/runtime/shape.ts';
import { isWellFormed, MEMBER_KINDS, type Numbering } from './numbering.ts';

export const MEMBERS_LOCK = 'members.lock';
const FORMAT = 'roost-members 1';

export interface ZoneLock {
  readonly members: Numbering;
  /** Hashes of the swarm files that were applied, oldest first. */
  readonly files: readonly string[];
  /** Boards have this numbering. Otherwise it only describes the members that `roost up` ran. */
  readonly deployed?: true | undefined;
  /** Members whose lines are back, and which the running swarm has yet to accept. */
  readonly returning?: readonly string[] | undefined;
}

/** By `lockKey`. */
export type MembersLock = Readonly<Record<string, ZoneLock>>;

const MARK = maybe(oneOf(true));
const MEMBER = fields({
  id: TEXT,
  kind: oneOf(...MEMBER_KINDS),
  added: MARK,
  unlisted: MARK,
  rank: maybe(WHOLE),
  guard: maybe(oneOf('controller', 'robots')),
});
const ZONE = fields({
  members: list(MEMBER),
  files: list(TEXT),
  deployed: MARK,
  returning: maybe(list(TEXT)),
});
const LOCK = fields({ format: oneOf(FORMAT), zones: byName(ZONE) });

export function lockKey({
  swarm,
  zone,
}: {
  readonly swarm: string;
  readonly zone: string;
}): string {
  return `${swarm}/${zone}`;
}

interface LockPlaces {
  readonly file: string;
  readonly state: string;
}

/**
 * A board has the lock beside its swarm file, and so has a computer that lacks the boards'
 * state directory. Elsewhere the lock is in that directory, and is deleted together with it.
 */
export function lockPath({ file, state }: LockPlaces): string {
  const beside = join(dirname(file), MEMBERS_LOCK);
  const isElsewhere = !existsSync(state) && dirname(resolve(state)) !== dirname(resolve(file));
  return existsSync(beside) || isElsewhere ? beside : join(state, MEMBERS_LOCK);
}

/** Empty if the file is missing, and null if it is damaged or unreadable. */
export function readLock(places: LockPlaces): MembersLock | null {
  const path = lockPath(places);
  try {
    return existsSync(path) ? parseLock(readFileSync(path, 'utf8')) : {};
  } catch {
    return null;
  }
}

/** Null if the text is damaged. */
export function parseLock(text: string): MembersLock | null {
  try {
    const value: unknown = JSON.parse(text.trim());
    if (LOCK(value) !== null) return null;
    const { zones } = value as { readonly zones: MembersLock };
    const isValid = ({ members }: ZoneLock): boolean =>
      isWellFormed(members) && members.every(({ id }) => NAME_PATTERN.test(id));
    return Object.values(zones).every(isValid) ? zones : null;
  } catch {
    return null;
  }
}

export function lockText(zones: MembersLock): string {
  const note = 'Roost maintains this file. Edit the swarm file instead.';
  return `${JSON.stringify({ format: FORMAT, note, zones }, null, 1)}\n`;
}
