/** Reads the numbering in members' state files. */

import { join } from 'node:path';
import type { Durable, ListedMember, MemberIndex, Roster } from '../../src/protocol/index.ts';
import { decodeDurable, isIntactState } from '../../src/runtime/durable-file.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { attempt } from '../platform/errors.ts';
import {
  agreed,
  isCompatible,
  isDriven,
  isPassiveMember,
  isWellFormed,
  type KnownNumbering,
  type NumberedMember,
  type Numbering,
  numberingOf,
} from '../settings/numbering.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { type Disk, systemDisk } from '../store/disk.ts';
import { readNewest } from '../store/file-store.ts';

/** Durable states by member id. */
export type States = ReadonlyMap<string, Durable>;

export interface StoredNumbering extends KnownNumbering {
  /** The members may be using other numbers, so any other source takes precedence. */
  readonly isDoubtful: boolean;
}

/** Null if the file is missing or unusable, which its member reports when it starts. */
export function readState(path: string, disk: Disk = systemDisk): Durable | null {
  return attempt(() => {
    const { bytes } = readNewest(disk, path, (each) => isIntactState(nodeCrypto, each));
    const stored = bytes && decodeDurable(nodeCrypto, bytes);
    return stored?.state === 'intact' ? stored.durable : null;
  });
}

type ZoneFolder = Pick<SwarmConfig, 'state' | 'zone'>;

/** The intact states of these members on this machine. A visitor has one for each zone. */
export function statesOf(
  { state, zone }: ZoneFolder,
  members: readonly Pick<ListedMember, 'id' | 'kind'>[],
  disk?: Disk,
): States {
  const states = new Map<string, Durable>();
  for (const { id, kind } of members) {
    const durable = readState(join(state, kind === 'visitor' ? zone : '', `${id}.state`), disk);
    if (durable) states.set(id, durable);
  }
  return states;
}

export function storedStates(
  config: ZoneFolder & Pick<SwarmConfig, 'roster'>,
  disk?: Disk,
): States {
  return statesOf(config, numberingOf(config.roster), disk);
}

/** The state with this roster recorded. A tool has assigned its first `given` indices. */
export function withListedMembers(durable: Durable, roster: Roster, given = 0): Durable {
  const listed = numberingOf(roster).map(({ unlisted, ...one }, member): ListedMember => {
    const before = durable.listed?.[member]?.id === one.id ? durable.listed[member] : undefined;
    const isGiven = member < given || (before !== undefined && wasGiven(before));
    const unlistedAt = unlisted ? (durable.changes?.length ?? 0) : before?.unlistedAt;
    return {
      ...one,
      ...(!isGiven && { assumed: true }),
      ...(unlistedAt !== undefined && { unlistedAt }),
    };
  });
  // A rollback brings back a swarm file from before the newest members.
  const { listed: stored = [] } = durable;
  const later = isCompatible(stored, listed) ? stored.slice(listed.length).filter(wasGiven) : [];
  return { ...durable, listed: [...listed, ...later] };
}

function wasGiven({ kind, assumed }: ListedMember): boolean {
  return kind !== undefined && !assumed;
}

/**
 * Whether the member has not joined with its list, or has run with another one. A member keeps its
 * list under a swarm file that contradicts it, in case that file is a mistake.
 */
export function isListDoubtful(owner: string, { listed = [], standing, peers }: Durable): boolean {
  if (listed[0]?.kind !== undefined && standing !== 'member') return true;
  const heard = Object.entries(peers);
  const disks = heard.flatMap(([, { disk, bootDisk }]) => [...new Set([disk, bootDisk])]);
  const isSilent = (one: ListedMember | undefined): boolean =>
    one !== undefined && (one.id === owner || isPassiveMember(one));
  return (
    heard.some(([member]) => isSilent(listed[Number(member)])) ||
    disks.some((disk, at) => disk !== 0 && disks.indexOf(disk) !== at)
  );
}

/** What helps to read the list of release 0.4.0, which does not say what each member is. */
interface ListContext {
  readonly file: Numbering;
  /** Members as the lock or the swarm describes them. */
  readonly described: Numbering;
  readonly states: States;
}

const NO_CONTEXT: ListContext = { file: [], described: [], states: new Map() };

/** The numbering on which most of these states agree. Null if none has a conclusive list. */
export function storedNumbering(
  states: States,
  context: ListContext = NO_CONTEXT,
): StoredNumbering | null {
  const all = [...states].flatMap(([id, durable]) => numberingIn(id, durable, context) ?? []);
  return agreed(all.filter(({ isDoubtful }) => !isDoubtful)) ?? agreed(all);
}

/** Like `storedNumbering`, with the help of the swarm file's order and of `known` numberings. */
export function numberingOfStates(
  states: States,
  folder: ZoneFolder,
  file: Numbering,
  known: readonly ({ readonly members: Numbering } | null | undefined)[],
): StoredNumbering | null {
  const deleted = [...states.values()]
    .flatMap(({ listed = [] }) => listed)
    .filter(({ id, kind }) => kind === undefined && !file.some((one) => one.id === id));
  return storedNumbering(states, {
    file,
    described: known.flatMap((one) => one?.members ?? []),
    states: statesOf(folder, [...new Map(deleted.map((one) => [one.id, one])).values()]),
  });
}

/** What the state of one member says, read with the help of a loaded configuration. */
export function ownNumbering(config: SwarmConfig, id: string): StoredNumbering | null {
  const { roster, fileRoster = roster } = config;
  const members = numberingOf(roster);
  const self = members.filter((one) => one.id === id);
  return numberingOfStates(statesOf(config, self), config, numberingOf(fileRoster), [{ members }]);
}

function numberingIn(
  owner: string,
  durable: Durable,
  context: ListContext,
): StoredNumbering | null {
  const { listed, isGiven } = settledList(durable, context.file);
  const members: NumberedMember[] = [];
  for (const [member, one] of listed.entries()) {
    const found = described(one, members, durable, context);
    if (found === null) return null;
    const { id, kind, rank, guard, added } = found;
    members.push({
      id,
      kind,
      ...(isDriven(found) ? { rank } : { guard }),
      ...(added && { added }),
      ...(isGone(member, one, durable) && { unlisted: true }),
    });
  }
  if (!isWellFormed(members)) return null;
  // A member that the owner has moved to another zone brings the list of its previous one.
  const isForeign =
    context.file.length > 0 &&
    !context.file.some(({ id }) => id !== owner && members.some((one) => one.id === id));
  return { members, isGiven, isDoubtful: isForeign || isListDoubtful(owner, durable) };
}

/** Omits the added members whose index neither a tool nor a roster change has confirmed. */
function settledList(
  { listed: stored = [], changes = [] }: Durable,
  file: Numbering,
): { readonly listed: readonly ListedMember[]; readonly isGiven: boolean } {
  let listed = stored;
  let joined = -1;
  for (const { change } of changes) {
    // An earlier release let a later member take the index of a removed robot.
    if (change.do !== 'add' || change.place > listed.length || isRemoved(change.place, changes))
      continue;
    if (listed[change.place]?.id !== change.id)
      listed = [...listed.slice(0, change.place), { id: change.id, added: true, kind: 'robot' }];
    joined = Math.max(joined, change.place);
  }
  // In release 0.4.0, only a lock could add a robot whose line has no mark.
  const isLocked = (one: ListedMember): boolean =>
    one.kind === undefined
      ? one.added === true && file.some(({ id, added }) => id === one.id && !added)
      : wasGiven(one);
  const isGiven = joined >= 0 || listed.some(isLocked);
  // Without a lock, a pad joins through its `addedAfter` setting alone.
  const isMarkedPad = ({ kind }: ListedMember): boolean => kind === 'pad' && !isGiven;
  const last = listed.findLastIndex(
    (one, member) =>
      !one.added ||
      isLocked(one) ||
      isMarkedPad(one) ||
      member <= joined ||
      isRemoved(member, changes),
  );
  return { listed: listed.slice(0, last + 1), isGiven };
}

function isRemoved(member: MemberIndex, changes: NonNullable<Durable['changes']>): boolean {
  return changes.findLast(({ change }) => change.place === member)?.change.do === 'remove';
}

/** Whether the swarm has removed a member whose line was deleted, and not taken it back since. */
function isGone(member: MemberIndex, { unlistedAt }: ListedMember, durable: Durable): boolean {
  const { changes = [] } = durable;
  const hasReturned = changes
    .slice(unlistedAt)
    .some(({ change }) => change.place === member && change.do !== 'remove');
  return unlistedAt !== undefined && isRemoved(member, changes) && !hasReturned;
}

/** Completes an entry. `before` are the members with lower indices. */
function described(
  one: ListedMember,
  before: Numbering,
  durable: Durable,
  context: ListContext,
): NumberedMember | null {
  if (one.kind !== undefined) return { ...one, kind: one.kind };
  const pad = before.filter((other) => !isDriven(other)).length;
  const found =
    [...context.described, ...context.file].find(({ id }) => id === one.id) ??
    deletedMember(one, before.length, pad, durable, context);
  if (found === null) return null;
  const isAdded = before.at(-1)?.added || (isDriven(found) ? pad > 0 : found.added);
  return { ...found, added: isAdded || undefined };
}

/** Tells from the state what a deleted line described. `pad` is the next pad index. */
function deletedMember(
  { id, added }: ListedMember,
  member: MemberIndex,
  pad: number,
  durable: Durable,
  { file, states }: ListContext,
): NumberedMember | null {
  // Only a controller has a floor.
  const isController = ({ acceptors }: Durable): boolean =>
    Object.values(acceptors).some(({ floorEpoch }) => floorEpoch > 0);
  const state = states.get(id);
  if (state) return { id, kind: isController(state) ? 'pad' : 'robot' };
  const { listed = [], peers, votedFor } = durable;
  const later = listed.slice(member + 1).filter((one) => !one.added);
  const isRobot = (one: ListedMember): boolean =>
    file.some((other) => other.id === one.id && other.kind === 'robot');
  if (added || member === 0 || votedFor === member || (pad === 0 && later.some(isRobot)))
    return { id, kind: 'robot' };
  const isPassive =
    !(member in peers) &&
    [durable, ...states.values()].some((one) => pad in one.acceptors && !isController(one));
  if (isPassive) return { id, kind: 'pad', guard: 'robots' };
  return member in peers && (pad > 0 || later.length === 0) ? { id, kind: 'pad' } : null;
}
