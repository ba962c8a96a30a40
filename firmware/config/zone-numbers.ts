/**
 * Finds the numbering of a zone while its swarm file is being loaded.
 *
 * The order of authority for a zone's numbers: a member's own state, then the running swarm, the
 * other states on the machine, and the lock. A later source only adds members to an earlier one
 * that it agrees with. The order of the swarm file numbers the rest.
 */

import type { Roster } from '../../src/protocol/index.ts';
import { shownPath, swarmCommand } from '../platform/command-line.ts';
import {
  extended,
  isCompatible,
  isDriven,
  isPassiveMember,
  type KnownNumbering,
  type Numbering,
  numberingOf,
  renumber,
  withoutOrderMarks,
} from '../settings/numbering.ts';
import type { Locations } from './locations.ts';
import {
  lockKey,
  lockPath,
  MEMBERS_LOCK,
  type MembersLock,
  readLocks,
  type ZoneLock,
  zoneLocks,
} from './members-lock.ts';
import { rosterOf } from './roster.ts';
import type { SwarmFile } from './schema.ts';
import { numberingOfStates, type StoredNumbering, statesOf } from './stored-numbering.ts';
import { addedPads } from './validate.ts';

export interface NumberOptions {
  /** The member that is starting, whose own state takes precedence. */
  readonly self?: string | undefined;
  /** What the running swarm has reported, by zone. */
  readonly reported?: ReadonlyMap<string, KnownNumbering | null> | undefined;
  /** Entries of `members.lock` that are not written yet, and replace those in the file. */
  readonly plannedLock?: MembersLock | undefined;
  /** Leaves out this machine's state files, which may change or be deleted later. */
  readonly ignoresState?: boolean | undefined;
}

interface ZoneNumbers {
  readonly fileRoster: Roster;
  /** Null if the order of the lines applies. */
  readonly known: KnownNumbering | null;
  /** The members whose `added` and `addedAfter` settings no longer matter. */
  readonly replacesMarks: Numbering;
  readonly warnings: readonly string[];
}

/** The members of the boards, oldest first. `zone` is as written, and may be invalid. */
export function deployedIds(
  zone: Readonly<Record<string, unknown>>,
  places: Locations,
  { plannedLock }: NumberOptions,
): string[] {
  const key = lockKey({ swarm: String(zone.swarm), zone: String(zone.zone) });
  const [lock] = zoneLocks(locksOf(key, places, plannedLock), key);
  return (lock?.boards ?? lock?.members ?? []).map(({ id }) => id);
}

function locksOf(
  key: string,
  places: Locations,
  planned: MembersLock | undefined,
): ReturnType<typeof readLocks> {
  return planned?.[key] ? { intact: [planned], damaged: [] } : readLocks(places);
}

/** `file` has the right shape. Null if it has a problem that the validation will report. */
export function zoneNumbers(
  file: SwarmFile,
  places: Locations,
  { self, reported, plannedLock, ignoresState }: NumberOptions,
): ZoneNumbers | null {
  const ids = [...file.robots, ...file.pads, ...(file.corridors ?? [])].map(({ id }) => id);
  if (new Set(ids).size < ids.length) return null;
  const found = locksOf(lockKey(file), places, plannedLock);
  const locks = zoneLocks(found, lockKey(file));
  const swarm = reported?.get(file.zone);
  // A mark may name a deleted line. Only a known numbering makes such a file valid.
  const hasStaleMarks = addedPads(file).length > 0;
  const everyone = ids.map((id) => ({ id }));
  const fileRoster = rosterOf(hasStaleMarks ? withoutOrderMarks(file, everyone) : file);
  const listed = numberingOf(fileRoster);
  const folder = { state: places.state, zone: file.zone };
  const stored = (members: Numbering): StoredNumbering | null =>
    ignoresState
      ? null
      : numberingOfStates(statesOf(folder, members), folder, listed, [swarm, ...locks]);
  const own = stored(listed.filter(({ id }) => id === self));
  // On a computer that flashes boards, state files are left over from a bench test.
  const ignoresOthers = self === undefined ? locks[0]?.deployed : own?.isDoubtful === false;
  const sources = { own, swarm, others: ignoresOthers ? null : stored(listed), locks };
  const hasTelemetry = Boolean(file.telemetry);
  const hasDamagedLock = found.damaged.length > 0;
  const known = chosenNumbering({ roster: fileRoster, hasTelemetry, hasDamagedLock }, sources);
  const problems = found.damaged.map((path) => `${shownPath(path)} is damaged`);
  const members = known?.members ?? listed;
  if (locks.length > 0 && known && !locks.some((lock) => isCompatible(lock.members, members)))
    problems.push(`${MEMBERS_LOCK} contradicts the members' own numbers, and is ignored`);
  if (locks.length === 0 && !hasDamagedLock && !isCompatible(members, listed))
    problems.push(`${shownPath(lockPath(places))} is missing, and a new SD card may need it`);
  const warnings = problems.map(
    (text) => `${text}; ${swarmCommand('flash', '--all')} or ${swarmCommand('up')} restores it`,
  );
  return {
    fileRoster,
    known,
    replacesMarks: known?.members ?? locks[0]?.members ?? [],
    warnings,
  };
}

interface NumberSources {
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
function chosenNumbering(file: FileFacts, sources: NumberSources): KnownNumbering | null {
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
function needsFileOrder(listed: Numbering, known: Numbering): boolean {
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
