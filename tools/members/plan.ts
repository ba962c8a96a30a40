/** Compares a swarm file with the members that the swarm has had, and records the new numbering. */

import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  asListed,
  hashOfFile,
  isDriven,
  lockKey,
  lockPath,
  lockText,
  type Numbering,
  numberingInText,
  numberingOf,
  parseLock,
  readLock,
  renumber,
  type SwarmConfig,
  shownPath,
  type ZoneLock,
} from '../../firmware/config/index.ts';
import { storedStates } from '../../firmware/member/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { storedNumbering } from './stored-numbering.ts';

/** The texts of a board's installed swarm file and `members.lock`; null if one is missing. */
export interface BoardFiles {
  readonly swarmFile: string | null;
  readonly lock: string | null;
}

export interface MembersPlan {
  readonly config: SwarmConfig;
  /** One line for each member that is added, removed or back. */
  readonly steps: readonly string[];
  readonly warnings: readonly string[];
  /** The members whose lines are gone, and whose removal has yet to be confirmed. */
  readonly removed: readonly string[];
  readonly lock: ZoneLock;
  /** The numbering to record if the owner does not confirm the removals. */
  readonly unconfirmed: Numbering;
}

const REMEMBERED_FILES = 50;
const HASH_DIGITS = 12;

/** The plan for `roost flash`, given the boards of this zone that could be read. */
export function planForBoards(config: SwarmConfig, boards: readonly BoardFiles[]): MembersPlan {
  const found = boards.flatMap(({ swarmFile, lock }): ZoneLock | [] => {
    const own = parseLock(lock ?? '')?.[lockKey(config)];
    const members = own?.members ?? numberingInText(swarmFile ?? '', config);
    return members ? { members, files: own?.files ?? [] } : [];
  });
  const local = localLock(config);
  // A bench test with `roost up` says nothing about the boards.
  return planFrom(config, agreedLock(found, local?.deployed && local), true);
}

/** The plan for `roost up`, given the members' state on this machine. */
export function planForStates(config: SwarmConfig): MembersPlan {
  const local = localLock(config);
  if (local?.deployed) return planFrom(config, local, true);
  const members = storedNumbering(config, local?.members ?? []);
  return planFrom(config, members ? agreedLock([{ members, files: [] }], local) : undefined, false);
}

export function localLock(config: SwarmConfig): ZoneLock | undefined {
  return readLock(config)?.[lockKey(config)];
}

/** The newest record that agrees with most members. An interrupted run leaves several. */
function agreedLock(found: readonly ZoneLock[], local: ZoneLock | undefined): ZoneLock | undefined {
  const support = ({ members }: ZoneLock): number =>
    found.filter((other) => isCompatible(members, other.members)).length;
  const age = (one: ZoneLock, other: ZoneLock): number =>
    Number(other.files.includes(one.files.at(-1)!) || one.files.length === 0);
  return [...(local ? [local] : []), ...found].toSorted(
    (a, b) =>
      support(b) - support(a) || b.members.length - a.members.length || age(a, b) - age(b, a),
  )[0];
}

function isCompatible(one: Numbering, other: Numbering): boolean {
  return one.every(({ id }, member) => id === (other[member]?.id ?? id));
}

function planFrom(
  config: SwarmConfig,
  before: ZoneLock | undefined,
  deploys: boolean,
): MembersPlan {
  const { fileRoster = config.roster, file, anonymous } = config;
  // Such a robot could never be added, whereas it charges if all members follow the file's order.
  const unmarked = fileRoster.robots.find(
    ({ id }) => !before?.members.some((one) => one.id === id),
  );
  const obstacle =
    unmarked && deploys && config.telemetry === null
      ? `${unmarked.id} is new in a swarm without telemetry`
      : null;
  const renumbered =
    before && !anonymous ? (obstacle ?? renumber(fileRoster, before.members)) : null;
  const continues = renumbered !== null && typeof renumbered !== 'string';
  const members = numberingOf(continues ? renumbered : fileRoster);
  const known = continues ? before!.members : members;
  const removed = members.filter((one, at) => one.unlisted && !known[at]!.unlisted);
  const returning = members.filter(
    (one, at) => !one.unlisted && (known[at]?.unlisted || before?.returning?.includes(one.id)),
  );
  const hash = (hashOfFile(file) ?? '').slice(0, HASH_DIGITS);
  const files = before?.files ?? [];
  const warnings: string[] = [];
  if (typeof renumbered === 'string')
    warnings.push(`${renumbered}, which requires a new swarm (see docs/run/operating.md)`);
  if (files.slice(0, -1).includes(hash))
    warnings.push(
      `${shownPath(file)} is an old copy: the swarm has run a newer version of it since, whose changes will be undone`,
    );
  return {
    config,
    steps: [
      ...removed.map(({ kind, id }) => `remove ${kind} ${id}`),
      ...returning.map(({ kind, id }) => `add ${kind} ${id} again`),
      ...members.slice(known.length).map(({ kind, id }) => `add ${kind} ${id}`),
    ],
    warnings,
    removed: removed.map(({ id }) => id),
    unconfirmed:
      !deploys && needsFileOrder(config, members, removed)
        ? numberingOf(fileRoster)
        : members.map((one) => (removed.includes(one) ? { ...one, unlisted: undefined } : one)),
    lock: {
      members,
      files: [...files.filter((other) => other !== hash), hash].slice(-REMEMBERED_FILES),
      ...(deploys && { deployed: true }),
      ...(returning.length > 0 && { returning: returning.map(({ id }) => id) }),
    },
  };
}

/**
 * Unconfirmed members keep counting, so the others may be too few to guard a pad. If only the last
 * robots were deleted, and they ran on this machine, the file's own order still lets robots charge.
 */
function needsFileOrder(config: SwarmConfig, members: Numbering, removed: Numbering): boolean {
  const file = numberingOf(asListed(config).roster);
  const robots = file.filter(isDriven);
  const ids = removed.filter(isDriven).map(({ id }) => id);
  return (
    file.some(({ guard }) => guard === 'robots') &&
    ids.length >= robots.length &&
    isCompatible(robots, members) &&
    storedStates(config, undefined, ids).size === ids.length
  );
}

/** Records the numbering on this machine. A configuration that is loaded afterward uses it. */
export function saveLock({ config, lock }: Pick<MembersPlan, 'config' | 'lock'>): void {
  if (config.anonymous) return;
  if (!lock.deployed) mkdirSync(config.state, { recursive: true, mode: 0o700 });
  const path = lockPath(config);
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeAtomically(path, lockText({ ...readLock(config), [lockKey(config)]: lock }));
}

/** The `members.lock` of a board that may be in these zones; null if none has been deployed. */
export function boardLockText(zones: readonly SwarmConfig[]): string | null {
  const entries = zones.flatMap((config): [string, ZoneLock][] => {
    const lock = localLock(config);
    return lock?.deployed ? [[lockKey(config), { ...lock, returning: undefined }]] : [];
  });
  return entries.length === 0 ? null : lockText(Object.fromEntries(entries));
}
