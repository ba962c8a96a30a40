/** Compares a swarm file with the members that the swarm has had, and records the new numbering. */

import { basename } from 'node:path';
import {
  agreed,
  asListed,
  combinedNumbering,
  extended,
  isCompatible,
  isPassiveMember,
  type KnownNumbering,
  lockKey,
  lockText,
  MEMBERS_LOCK,
  type Numbering,
  namesIn,
  numberingInText,
  numberingOf,
  numberingOfStates,
  originOf,
  parseLock,
  readLocks,
  renumber,
  type StoredNumbering,
  type SwarmConfig,
  statesOf,
  type ZoneLock,
  zoneLocks,
} from '../../firmware/config/index.ts';
import {
  knownMembers,
  NO_ANSWER,
  type SwarmAnswer,
  storedStates,
} from '../../firmware/member/index.ts';
import type { Durable } from '../../src/protocol/index.ts';
import { requireNumbers } from './ask-swarm.ts';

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
}

/** What the swarm has reported, and whether the command starts only some of its members. */
interface PlanContext {
  readonly answer?: SwarmAnswer | undefined;
  readonly isPartial?: boolean;
}

const DAMAGED_ON_BOARD = `${MEMBERS_LOCK} is damaged on a board, and no member has reported its numbers, so a new SD card is numbered by the swarm file's order; if lines were ever added, moved or deleted, flash again while another member is online`;

/** What is known about the swarm before the plan. */
type Before = Pick<ZoneLock, 'members' | 'returning' | 'reranked'>;

/**
 * The plan for `roost flash`, given the boards of this zone that could be read. Throws a
 * ConfigError if the swarm has run and its numbers cannot be found.
 */
export function planForBoards(
  config: SwarmConfig,
  boards: readonly BoardFiles[],
  context: PlanContext = {},
): MembersPlan {
  const agreedBy = (all: readonly (Numbering | null | undefined)[]) =>
    agreed(all.flatMap(knownFrom));
  const locks = boards.flatMap(({ lock }) => (lock === null ? [] : [parseLock(lock)]));
  // Earlier releases flashed no lock.
  const older = boards.filter(({ lock }) => lock === null);
  const sources = [
    agreedBy(locks.map((lock) => lock?.[lockKey(config)]?.members)),
    context.answer?.known,
    agreedBy(older.map(({ swarmFile }) => numberingInText(swarmFile ?? '', config))),
    ...knownFrom(deployedNumbering(localLock(config))),
  ];
  const known = extended(sources.flatMap((one) => one ?? []));
  const plan = planFrom(config, known, { ...context, deploys: true });
  const isGuess = !known && locks.includes(null);
  return isGuess ? { ...plan, warnings: [...plan.warnings, DAMAGED_ON_BOARD] } : plan;
}

function knownFrom(members: Numbering | null | undefined): KnownNumbering[] {
  return members ? [{ members, isGiven: true }] : [];
}

/** The plan for `roost up`, given the members' state on this machine. Throws like `planForBoards`. */
export function planForStates(config: SwarmConfig, context: PlanContext = {}): MembersPlan {
  const swarm = context.answer?.known;
  const all = zoneLocks(readLocks(config), lockKey(config));
  const own = numberingOnMachine(config, all, swarm);
  // If all members start without state, they form a new swarm.
  const locks = own || swarm || context.isPartial ? all : all.filter(({ deployed }) => deployed);
  const known = combinedNumbering({ own, swarm, locks });
  const deploys = locks[0]?.deployed === true && isCompatible(locks[0].members, known!.members);
  return planFrom(config, known, { ...context, deploys });
}

export function localLock(config: SwarmConfig): ZoneLock | undefined {
  return zoneLocks(readLocks(config), lockKey(config))[0];
}

/** The numbering of the boards, about which a trial with `roost up` says nothing. */
export function deployedNumbering(lock: ZoneLock | undefined): Numbering | undefined {
  return lock?.deployed ? lock.members : lock?.boards;
}

/** Only this machine's lock knows which returns and ranks have yet to be applied. */
function withIntentions(known: KnownNumbering, local: ZoneLock | undefined): Before {
  if (local === undefined || !isCompatible(local.members, known.members)) return known;
  const { returning, reranked } = local;
  return { members: known.members, returning, reranked };
}

function planFrom(
  config: SwarmConfig,
  found: KnownNumbering | null,
  { answer = NO_ANSWER, isPartial = false, deploys }: PlanContext & { readonly deploys: boolean },
): MembersPlan {
  const local = localLock(config);
  const before = found ? withIntentions(found, local) : undefined;
  const warnings = found ? [] : requireNumbers(config, answer, { isPartial });
  const { fileRoster = config.roster, anonymous } = config;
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
  const reranked = members.filter(
    (one, at) => one.rank !== (known[at]?.rank ?? one.rank) || before?.reranked?.includes(one.id),
  );
  const boards = deployedNumbering(local);
  if (typeof renumbered === 'string')
    warnings.push(`${renumbered}, which requires a new swarm (see docs/run/fleet.md)`);
  return {
    config,
    steps: [
      ...removed.map(({ kind, id }) => `remove ${kind} ${id}`),
      ...returning.map(({ kind, id }) => `add ${kind} ${id} again`),
      ...members.slice(known.length).map(({ kind, id }) => `add ${kind} ${id}`),
    ],
    warnings,
    removed: removed.map(({ id }) => id),
    lock: {
      members,
      files: local?.files ?? [],
      ...(deploys ? { deployed: true } : { origin: originOf(config), ...(boards && { boards }) }),
      ...(returning.length > 0 && { returning: returning.map(({ id }) => id) }),
      ...(reranked.length > 0 && { reranked: reranked.map(({ id }) => id) }),
    },
  };
}

/** The `members.lock` of a board that may be in these zones; null if none has been deployed. */
export function boardLockText(zones: readonly SwarmConfig[]): string | null {
  const entries = zones.flatMap((config): [string, ZoneLock][] => {
    const lock = localLock(config);
    return lock?.deployed
      ? [[lockKey(config), { ...lock, returning: undefined, reranked: undefined }]]
      : [];
  });
  return entries.length === 0 ? null : lockText(Object.fromEntries(entries));
}

/**
 * Recovers a zone's numbering from the state files on this machine.
 * Null if no member has state here. Where the state is inconclusive, the file's order stays.
 */
function numberingOnMachine(
  config: SwarmConfig,
  locks: readonly ZoneLock[],
  swarm: KnownNumbering | null | undefined,
): StoredNumbering | null {
  const file = numberingOf(asListed(config).roster);
  const own = storedStates(config);
  if (own.size === 0) return null;
  const stored = numberingOfStates(own, config, file, [swarm, ...locks]);
  if (stored) return stored;
  const states = statesOf(config, membersWithState(config.state));
  const listed = recoveredIds([...own.values()], states, file).map((id) => ({ id }));
  const completed = new Map([...own].map(([id, durable]) => [id, { listed, ...durable }]));
  const { members = file } = numberingOfStates(completed, config, file, [swarm, ...locks]) ?? {};
  return { members, isGiven: false, isDoubtful: true };
}

/** Includes members whose lines are gone. */
function membersWithState(folder: string): { readonly id: string }[] {
  return namesIn(folder).flatMap((name) =>
    name.endsWith('.state') ? { id: basename(name, '.state') } : [],
  );
}

/** The ids by roster index, from the state of a release that stored no list. */
function recoveredIds(
  own: readonly Durable[],
  states: ReadonlyMap<string, Durable>,
  inFile: Numbering,
): string[] {
  const known = new Map(own.flatMap((durable) => knownMembers(durable, states)));
  if ([...known].every(([member, id]) => inFile[member]?.id === id))
    return inFile.map(({ id }) => id);
  // Passive pads send no frames, so the state of a release without the list omits them.
  const passive = inFile.filter(isPassiveMember).map(({ id }) => id);
  const length = Math.max(known.size + passive.length, Math.max(...known.keys()) + 1);
  return Array.from(
    { length },
    (_, member) => known.get(member) ?? passive.shift() ?? `former-${member}`,
  );
}
