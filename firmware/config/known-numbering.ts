/**
 * The order of authority for a zone's numbers: a member's own state, then the running swarm, the
 * other states on the machine, and the lock. A later source only adds members to an earlier one
 * that it agrees with. The order of the swarm file numbers the rest.
 */

import type { Roster } from '../../src/protocol/index.ts';
import {
  extended,
  isCompatible,
  isDriven,
  isPassiveMember,
  type KnownNumbering,
  type Numbering,
  numberingOf,
  renumber,
} from '../settings/numbering.ts';
import type { ZoneLock } from './members-lock.ts';
import type { StoredNumbering } from './stored-numbering.ts';

export interface NumberSources {
  /** The state of the member, or members, that will use the result. */
  readonly own?: StoredNumbering | null | undefined;
  readonly swarm?: KnownNumbering | null | undefined;
  readonly others?: StoredNumbering | null | undefined;
  readonly locks: readonly ZoneLock[];
}

/** What the sources know together, whether or not the swarm file still fits it. */
export function combinedNumbering(
  { own, swarm, others, locks }: NumberSources,
  isUsable: (known: KnownNumbering) => boolean = () => true,
): KnownNumbering | null {
  const sure = (stored: StoredNumbering | null | undefined) => (stored?.isDoubtful ? null : stored);
  const cached = locks.map(({ members }) => ({ members, isGiven: true }));
  // Members that only follow their file do not overrule a tool.
  const [given, assumed] = swarm?.isGiven ? [swarm, null] : [null, swarm];
  const sources = [sure(own), given, sure(others), assumed, ...cached, own, others];
  return extended(sources.flatMap((one) => (one && isUsable(one) ? one : [])));
}

interface FileFacts {
  readonly roster: Roster;
  readonly hasTelemetry: boolean;
  readonly hasDamagedLock: boolean;
}

/** The numbering with which to run the swarm file. Null if the order of its lines applies. */
export function chosenNumbering(file: FileFacts, sources: NumberSources): KnownNumbering | null {
  const listed = numberingOf(file.roster);
  const [lock] = sources.locks;
  const fits = ({ members }: KnownNumbering): boolean =>
    typeof renumber(file.roster, members) !== 'string' &&
    !(lock && isRenumberedBy(lock, members, listed, file.hasTelemetry));
  const known = combinedNumbering(sources, fits);
  if (known === null || known.isGiven || lock || file.hasDamagedLock) return known;
  // Without a lock, too few robots may be left to confirm a removal, so the file's order applies.
  const isSure =
    sources.swarm || [sources.own, sources.others].some((one) => one && !one.isDoubtful);
  return !isSure || losesMajority(listed, known.members) ? null : known;
}

/** Whether a tool has replaced `known` on purpose, because robots could not charge with it. */
function isRenumberedBy(
  lock: ZoneLock,
  known: Numbering,
  listed: Numbering,
  hasTelemetry: boolean,
): boolean {
  if (isCompatible(lock.members, known)) return false;
  if (lock.deployed)
    return !hasTelemetry && lock.members.some((one) => isDriven(one) && !has(known, one.id));
  return isCompatible(lock.members, listed) && needsFileOrder(listed, known);
}

/**
 * Robots count until their removal is confirmed, so the others may be too few to guard a pad. If
 * only the last robots were deleted, the file's own order still lets robots charge.
 */
export function needsFileOrder(listed: Numbering, known: Numbering): boolean {
  return (
    listed.some(isPassiveMember) &&
    losesMajority(listed, known) &&
    isCompatible(listed.filter(isDriven), known)
  );
}

function losesMajority(listed: Numbering, known: Numbering): boolean {
  const voters = known.filter(({ kind, unlisted }) => kind === 'robot' && !unlisted);
  return 2 * voters.filter(({ id }) => has(listed, id)).length <= voters.length;
}

function has(members: Numbering, id: string): boolean {
  return members.some((one) => one.id === id);
}
