/**
 * Validates a swarm file beyond its schema: contradictory numbers, and duplicate ids or ranks.
 *
 * The input may be invalid: values of the wrong type are skipped, so that these problems are
 * reported together with those of the schema.
 */

import {
  hasController,
  isPassive,
  MAX_PADS,
  MAX_ROBOTS,
  type PadEntry,
  robotsAccept,
  type Timing,
} from '../../src/protocol/index.ts';
import { type Sharers, TIMING_PROFILES } from '../../src/radio/timing.ts';
import { BODIES } from '../body/bodies.ts';
import { linksIn } from '../radio/transports.ts';
import { DEFAULT_LEAVE_MS, isTooShort, timingWith } from '../settings/defaults.ts';
import type { Finding } from '../settings/finding.ts';
import { suggestion } from '../settings/nearest.ts';
import { isMapping, type Path, valueAt } from '../settings/path.ts';
import {
  membersOf,
  type NamedMember,
  namedMembersOf,
  type WrittenMember,
  writtenGuard,
} from '../settings/written-members.ts';
import { idleBoards, type SwarmBoards, sharedPorts, slowestUndock, type Undock } from './boards.ts';
import { validateBroker } from './broker-entry.ts';
import { validateNames } from './display-names.ts';
import { defaultProfileIn, validateTransport } from './radio-entry.ts';
import { validateUpdate } from './telemetry-entry.ts';
import { validateCharging, validateRobotPads } from './validate-charging.ts';
import { validateRadio } from './validate-radio.ts';

export function validateSwarm(value: unknown, boards: SwarmBoards): Finding[] {
  return [
    ...repeated(membersOf(value), 'id'),
    ...validateNames([value]).flat(),
    ...repeated(membersOf(value, 'robots'), 'rank'),
    ...tooManyPads(value),
    ...validateCorridors(value),
    ...laterRobots(value),
    ...visitors(value),
    ...validateCharging(value),
    ...validateRobotPads(value),
    ...validateTiming(value, boards),
    ...validateRadio(value),
    ...validateTransport(value),
    ...validateBroker(value),
    ...validateUpdate(value),
    ...sharedPorts(value, boards),
    ...idleBoards(value, boards),
    ...BODIES.flatMap((body) => body.validate?.(value) ?? []),
  ];
}

function guardsOf(members: readonly WrittenMember[]): Pick<PadEntry, 'guard'>[] {
  return members.map(({ path, member }) => writtenGuard(member, String(path[0])));
}

function repeated(members: readonly WrittenMember[], key: 'id' | 'rank'): Finding[] {
  const first = new Map<unknown, Path>();
  return members.flatMap(({ member, path }): Finding[] => {
    const own = member[key];
    const earlier = first.getOrInsert(own, path);
    if (earlier === path || (typeof own !== 'string' && typeof own !== 'number')) return [];
    const [subject, fix] =
      key === 'id'
        ? [`the ID '${own}'`, 'give each robot, pad and corridor a unique ID']
        : [`rank ${own}`, 'remove the rank, or give each robot a unique one'];
    const what = `${subject} is already used by ${earlier.join('.')}`;
    return [{ path: [...path, key], also: [[...earlier, key]], what, fix }];
  });
}

function tooManyPads(value: unknown): Finding[] {
  const pads = membersOf(value, 'pads').length;
  if (pads <= MAX_PADS) return [];
  const what = `a zone can have at most ${MAX_PADS} pads, but this one has ${pads}`;
  return [{ path: ['pads'], what, fix: 'split it into two zones' }];
}

/** A zone needs at least one founding robot, and roster indices are never reused. */
function laterRobots(value: unknown): Finding[] {
  const robots = membersOf(value, 'robots');
  const later = robots.filter(({ member }) => member.added === true || member.visitor === true);
  if (later.length === 0) return [];
  if (later.length === robots.length) {
    const fix = 'remove added or visitor from the robots that the zone starts with';
    const what = 'every robot is marked as added or visitor, so the zone has no initial robots';
    return [{ path: ['robots'], what, fix }];
  }
  const memberCount = robots.length + membersOf(value, 'pads').length;
  if (memberCount <= MAX_ROBOTS) return [];
  const what = `a zone with added robots or visitors can have at most ${MAX_ROBOTS} robots and pads in total, but this one has ${memberCount}`;
  return [{ path: ['robots'], what, fix: 'split it into two zones' }];
}

/** An added pad takes its roster index from the member that `addedAfter` names. */
export function addedPads(value: unknown, { anonymous = false } = {}): Finding[] {
  const pads = membersOf(value, 'pads');
  const others = membersOf(value, 'robots', 'corridors');
  const initialPads = pads.filter(({ member }) => member.addedAfter === undefined);
  const known = new Set([...others, ...initialPads].map(({ member }) => member.id));
  const hasPassive = guardsOf([...initialPads, ...membersOf(value, 'corridors')]).some(isPassive);
  return pads.flatMap(({ path, member }): Finding[] => {
    const { id, addedAfter } = member;
    if (typeof addedAfter !== 'string') return [];
    const isKnown = known.has(addedAfter);
    known.add(id);
    const refuse = (what: string, fix: string) => [{ path: [...path, 'addedAfter'], what, fix }];
    if (anonymous)
      return refuse(
        'a pad cannot be added to a running swarm of identical robots',
        'remove addedAfter and start a new swarm (see docs/run/fleet.md)',
      );
    if (initialPads.length === 0)
      return refuse(
        'every pad has addedAfter, so the zone has no initial pads',
        'restore the entries of the pads that the zone started with',
      );
    if (!isKnown)
      return refuse(
        `'${addedAfter}' is not a robot, a corridor or an earlier pad of this zone`,
        `restore the entry for ${addedAfter} (above this one if it is a pad), because removed members must stay in the file`,
      );
    // A leader with the earlier file would not wait for this pad's leases between roster changes (S1).
    if (isPassive(writtenGuard(member)) && !hasPassive)
      return refuse(
        'a pad with guard: robots cannot be added to a zone that started without such a pad',
        'give the pad a controller, or start a new swarm (see docs/run/fleet.md)',
      );
    if (others.length + pads.length <= MAX_ROBOTS) return [];
    return refuse(
      `a zone with added pads can have at most ${MAX_ROBOTS} members, but this one has ${others.length + pads.length}`,
      'split it into two zones',
    );
  });
}

/** Rejects settings on a visitor that only a full member can have. */
function visitors(value: unknown): Finding[] {
  const reasons = {
    added: 'a visitor cannot be marked as added, because it never becomes a voting member',
    rank: 'a visitor cannot have a rank, because it never leads',
  };
  return membersOf(value, 'robots').flatMap(({ path, member }) => {
    if (member.visitor !== true) return [];
    const key = member.added === true ? 'added' : 'rank';
    if (member[key] === undefined) return [];
    return [{ path: [...path, key], atKey: true, what: reasons[key], fix: `remove ${key}` }];
  });
}

function validateTiming(value: unknown, boards: SwarmBoards): Finding[] {
  const given = valueAt(value, ['timing']);
  const absent = defaultProfileIn(value);
  const name = isMapping(given) ? (given.profile ?? absent) : (given ?? absent);
  if (!(TIMING_PROFILES as readonly unknown[]).includes(name)) return [];
  const stated = Object.entries(isMapping(given) ? given : {}).filter(([, ms]) =>
    Number.isFinite(ms),
  );
  const numbers = { profile: name as string, ...Object.fromEntries(stated) };
  // An assumed time to leave also determines the lease, but only a stated one can contradict it.
  const { undockMs } = slowestUndock(value, boards, DEFAULT_LEAVE_MS);
  const { timing } = timingWith(numbers, sharersIn(value), undockMs);
  return validateTimes(timing, slowestUndock(value, boards));
}

function sharersIn(value: unknown): Sharers {
  const guards = guardsOf(membersOf(value, 'pads', 'corridors'));
  const passive = guards.some(robotsAccept);
  const relayed = membersOf(value, 'pads').some(({ member }) => member.relay === true);
  const robots = membersOf(value, 'robots').length;
  if (!linksIn(value).some(({ transport }) => transport.unicast))
    return { robots, passive, relayed };
  const controllers = guards.filter(hasController).length;
  return { robots, passive, relayed, unicastPeers: robots + controllers - 1 };
}

/** Contradictions within `timing`. */
export function validateTimes(
  timing: Timing,
  { undockMs, path, leaveMs, corridors }: Undock,
): Finding[] {
  const { slotMs, retryMs, beatMs, leaseMs, dockedLeaseMs = leaseMs } = timing;
  const findings: Finding[] = [];
  const check = (
    isViolated: boolean,
    keys: readonly [keyof Timing, ...(keyof Timing)[]],
    what: string,
    fix: string,
    more: readonly Path[] = [],
  ) => {
    if (!isViolated) return;
    const [first, ...also] = keys.map((key): Path => ['timing', key]);
    findings.push({ path: first!, also: [...also, ...more], what, fix });
  };
  check(
    leaseMs < 4 * slotMs,
    ['leaseMs', 'slotMs'],
    `leaseMs (${leaseMs}) must be at least 4 times slotMs (${slotMs}), or a lease would expire before it could be renewed`,
    `set leaseMs to at least ${4 * slotMs}`,
  );
  check(
    isTooShort(leaseMs, undockMs),
    ['leaseMs'],
    `leaseMs (${leaseMs}) is too short for a robot that takes ${undockMs} ms to leave the pad` +
      (corridors ? ' and its corridors' : '') +
      (leaveMs === undefined ? '' : ` (${leaveMs})`),
    `set leaseMs to more than ${2 * undockMs}`,
    path === null ? [] : [path],
  );
  check(
    leaseMs <= beatMs,
    ['leaseMs', 'beatMs'],
    `leaseMs (${leaseMs}) must be greater than the heartbeat interval beatMs (${beatMs})`,
    'set leaseMs to several times beatMs',
  );
  check(
    dockedLeaseMs < leaseMs,
    ['dockedLeaseMs', 'leaseMs'],
    `dockedLeaseMs (${dockedLeaseMs}) must not be less than leaseMs (${leaseMs})`,
    `set dockedLeaseMs to at least ${Math.ceil(leaseMs)}, or remove it to use the default`,
  );
  check(
    retryMs < slotMs,
    ['retryMs', 'slotMs'],
    `retryMs (${retryMs}) must not be less than slotMs (${slotMs}), or every frame would be sent twice`,
    'set retryMs to at least twice slotMs',
  );
  check(
    beatMs <= slotMs,
    ['beatMs', 'slotMs'],
    `beatMs (${beatMs}) must be greater than slotMs (${slotMs}), or members could not reply between heartbeats`,
    'set beatMs to at least 10 times slotMs',
  );
  return findings;
}

type Named = Pick<NamedMember, 'id' | 'path'>;

/** One entry of a pad's `through`. */
interface Passage {
  readonly pad: Named;
  readonly corridor: Named;
}

/**
 * Validates corridors. Robots acquire resources in the order of their names, and a robot holds its
 * pad both when it arrives and when it leaves. A corridor whose name sorts before that of a pad
 * behind it could therefore cause a deadlock.
 */
function validateCorridors(value: unknown): Finding[] {
  const corridors = namedMembersOf(value, 'corridors');
  const pads = namedMembersOf(value, 'pads');
  const passages = pads.flatMap(passagesOf);
  return [
    ...passages.flatMap((passage) => unknownCorridor(passage, corridors)),
    ...corridors.flatMap((corridor) => idleCorridor(corridor, passages)),
    ...corridors.flatMap((corridor) => deadlock(corridor, passages)),
    ...(corridors.length === 0 ? [] : pads.flatMap(barePad)),
    ...tooManyResources(pads.length, corridors.length),
  ];
}

function passagesOf(pad: NamedMember): Passage[] {
  const path = [...pad.path, 'through'];
  const { through } = pad.member;
  if (!Array.isArray(through)) return [];
  return through.flatMap((id, index) =>
    typeof id === 'string' ? [{ pad, corridor: { id, path: [...path, index] } }] : [],
  );
}

function unknownCorridor({ corridor }: Passage, corridors: readonly Named[]): Finding[] {
  const { id, path } = corridor;
  if (corridors.some((one) => one.id === id)) return [];
  const names = corridors.map((one) => one.id);
  const fix =
    names.length === 0
      ? `add corridors: [{ id: ${id} }], or remove the through setting`
      : suggestion(id, names);
  return [{ path, also: [['corridors']], what: `unknown corridor '${id}'`, fix }];
}

/** No robot would ever request this corridor. Most likely a pad lacks its `through`. */
function idleCorridor({ id, path }: Named, passages: readonly Passage[]): Finding[] {
  if (passages.some(({ corridor }) => corridor.id === id)) return [];
  const fix = `add through: [${id}] to each pad that it leads to, or remove the corridor`;
  return [{ path: [...path, 'id'], what: `corridor ${id} does not lead to any pad`, fix }];
}

function deadlock({ id, path }: Named, passages: readonly Passage[]): Finding[] {
  const behind = passages.filter(({ corridor }) => corridor.id === id).map(({ pad }) => pad);
  const last = behind.sort((one, other) => (one.id < other.id ? 1 : -1))[0];
  if (last === undefined || last.id < id) return [];
  const what =
    `corridor '${id}' sorts before pad '${last.id}', which could cause a deadlock because robots ` +
    'reserve pads and corridors in the order of their IDs';
  const fix = `rename the corridor so that it sorts after ${last.id}, for example ${last.id}-way`;
  return [{ path: [...path, 'id'], also: [[...last.path, 'id']], what, fix }];
}

/**
 * A robot that is denied a corridor cannot leave in time, so a controller must detect that it is
 * still on the pad. A restarted robot does not know which pad it is on, so this applies to all pads
 * of the zone.
 */
function barePad({ id, path, member }: NamedMember): Finding[] {
  const guard = [...path, 'guard'];
  if (!robotsAccept(writtenGuard(member))) return [];
  const what = `robots cannot guard pad ${id} because the zone has corridors: a second robot could be admitted while the first is still waiting to leave`;
  return [{ path: guard, also: [['corridors']], what, fix: 'set guard: controller' }];
}

function tooManyResources(pads: number, corridors: number): Finding[] {
  if (pads > MAX_PADS || pads + corridors <= MAX_PADS) return [];
  const what = `a zone can have at most ${MAX_PADS} pads and corridors in total, but this one has ${pads + corridors}`;
  const fix = 'split it into two zones';
  return [{ path: ['corridors'], also: [['pads']], what, fix }];
}
