/** Finds the numbering of a zone while its swarm file is being loaded. */

import type { Roster } from '../../src/protocol/index.ts';
import { swarmCommand } from '../platform/command-line.ts';
import {
  isCompatible,
  type KnownNumbering,
  type Numbering,
  numberingOf,
  withoutOrderMarks,
} from '../settings/numbering.ts';
import { shownPath } from '../settings/shown-path.ts';
import { chosenNumbering } from './known-numbering.ts';
import type { Locations } from './locations.ts';
import {
  lockKey,
  lockPath,
  MEMBERS_LOCK,
  type MembersLock,
  readLocks,
  zoneLocks,
} from './members-lock.ts';
import { numberSources } from './number-sources.ts';
import { rosterOf } from './roster.ts';
import type { SwarmFile } from './schema.ts';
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
  const sources = ignoresState
    ? { locks }
    : numberSources({ state: places.state, zone: file.zone, file: listed, locks, self, swarm });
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
