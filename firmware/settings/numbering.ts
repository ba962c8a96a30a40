/**
 * The numbering of a zone: every member that it has ever had, by roster index. Frames, keys and
 * state depend on these indices, so they stay fixed however the swarm file is edited.
 */

import { fields, list, maybe, oneOf, TEXT, WHOLE } from '../../src/common/shape.ts';
import {
  isPassive,
  MAX_PADS,
  MAX_ROBOTS,
  memberIds,
  memberOf,
  NAME_PATTERN,
  type PadEntry,
  padOf,
  type RobotEntry,
  type Roster,
  robotAt,
} from '../../src/protocol/index.ts';

const MEMBER_KINDS = ['robot', 'visitor', 'pad', 'corridor'] as const;

export interface NumberedMember {
  readonly id: string;
  readonly kind: (typeof MEMBER_KINDS)[number];
  /** The zone started without this member. */
  readonly added?: true | undefined;
  /** The swarm file no longer lists this member. */
  readonly unlisted?: true | undefined;
  /** The last rank or guard in the file, which applies once the line is deleted. */
  readonly rank?: number | undefined;
  /** Earlier releases read only these two, so `hub` is stored as `controller`. */
  readonly guard?: 'controller' | 'robots' | undefined;
}

export type Numbering = readonly NumberedMember[];

/** A numbering that members have used. */
export interface KnownNumbering {
  readonly members: Numbering;
  /** A tool or a roster change has assigned numbers, so they no longer follow the swarm file. */
  readonly isGiven: boolean;
}

export function numberingOf(roster: Roster): Numbering {
  return memberIds(roster).map((id, member): NumberedMember => {
    const robot = robotAt(roster, member);
    const pad = roster.pads[padOf(roster, member) ?? -1];
    const isAdded = robot ? member >= roster.robots.length : pad!.addedAt !== undefined;
    return {
      id,
      ...(robot
        ? { kind: robot.visitor ? 'visitor' : 'robot', rank: robot.rank }
        : {
            kind: pad!.corridor ? 'corridor' : 'pad',
            guard: isPassive(pad!) ? 'robots' : 'controller',
          }),
      ...(isAdded && { added: true }),
      ...((robot ?? pad!).unlisted && { unlisted: true }),
    };
  });
}

export function isDriven({ kind }: NumberedMember): boolean {
  return kind === 'robot' || kind === 'visitor';
}

export function isPassiveMember({ guard }: Pick<NumberedMember, 'guard'>): boolean {
  return guard !== undefined && isPassive({ guard });
}

/** Whether the ids are unique, and the initial robots and pads precede all added members. */
export function isWellFormed(numbering: Numbering): boolean {
  const order = numbering.map((one) => (one.added ? 'a' : isDriven(one) ? 'r' : 'p')).join('');
  return /^r+p+a*$/.test(order) && new Set(numbering.map(({ id }) => id)).size === order.length;
}

const MARK = maybe(oneOf(true));
const MEMBERS = list(
  fields({
    id: TEXT,
    kind: oneOf(...MEMBER_KINDS),
    added: MARK,
    unlisted: MARK,
    rank: maybe(WHOLE),
    guard: maybe(oneOf('controller', 'robots')),
  }),
);

/** Validates a value from a file or a message. */
export function isNumbering(value: unknown): value is Numbering {
  if (!MEMBERS.fits(value)) return false;
  const members = value as Numbering;
  return isWellFormed(members) && members.every(({ id }) => NAME_PATTERN.test(id));
}

type Ids = readonly { readonly id: string }[];

/** Whether one is an earlier form of the other. */
export function isCompatible(one: Ids, other: Ids): boolean {
  return one.every(({ id }, member) => id === (other[member]?.id ?? id));
}

/** The longest record that agrees with most others. An interrupted run leaves several. */
export function agreed<Record extends { readonly members: Numbering }>(
  records: readonly Record[],
): Record | null {
  const ranked = records.map((record) => ({
    record,
    support: records.filter(({ members }) => isCompatible(record.members, members)).length,
    length: record.members.length,
  }));
  return ranked.sort((a, b) => b.support - a.support || b.length - a.length)[0]?.record ?? null;
}

/** The first numbering, with what the later ones that agree with it know in addition. */
export function extended([first, ...later]: readonly KnownNumbering[]): KnownNumbering | null {
  if (first === undefined) return null;
  let { members, isGiven } = first;
  for (const next of later) {
    if (!isCompatible(members, next.members)) continue;
    const known = members.map((one, at): NumberedMember => {
      return next.members[at]?.unlisted ? { ...one, unlisted: true } : one;
    });
    const more = next.members.slice(known.length);
    members = [...known, ...more.map((one): NumberedMember => ({ ...one, added: true }))];
    isGiven ||= next.isGiven;
  }
  return { members, isGiven };
}

/**
 * Gives the members of a file their known indices, and appends the new ones. Returns the reason if
 * the edit requires a new swarm.
 */
export function renumber(file: Roster, known: Numbering): Roster | string {
  const obstacle = obstacleTo(file, known);
  if (obstacle !== null) return obstacle.reason;
  const newcomers = newcomersIn(numberingOf(file), known);
  const robots: RobotEntry[] = [];
  const later: RobotEntry[] = [];
  const pads: PadEntry[] = [];
  for (const [member, one] of [...known, ...newcomers].entries()) {
    const { id, kind, added, rank = 0, guard = 'controller' } = one;
    const inFile = memberOf(file, id);
    if (isDriven(one)) {
      const { out: _, ...robot }: RobotEntry =
        inFile === null ? { id, rank, unlisted: true } : robotAt(file, inFile)!;
      if (added) later.push({ ...robot, [kind === 'visitor' ? 'visitor' : 'out']: true });
      else robots.push(robot);
    } else {
      const { addedAt: _, ...pad }: PadEntry =
        inFile === null
          ? { id, guard, unlisted: true, ...(kind === 'corridor' && { corridor: true }) }
          : file.pads[padOf(file, inFile)!]!;
      pads.push(added ? { ...pad, addedAt: member } : pad);
    }
  }
  return { robots, pads, ...(later.length > 0 && { later }) };
}

function newcomersIn(listed: Numbering, known: Numbering): Numbering {
  return listed
    .filter(({ id }) => !known.some((one) => one.id === id))
    .map((one): NumberedMember => ({ ...one, added: true }));
}

/** Why an edit requires a new swarm. */
export interface Obstacle {
  readonly reason: string;
  /** Another edit that a running swarm accepts, if there is one. */
  readonly fix?: string;
}

export function obstacleTo(file: Roster, known: Numbering): Obstacle | null {
  const listed = numberingOf(file);
  const newcomers = newcomersIn(listed, known);
  const changed = known.find(({ id, kind }) =>
    listed.some((one) => one.id === id && one.kind !== kind),
  );
  if (changed) return { reason: `${changed.id} was a ${changed.kind} before`, fix: 'use a new ID' };
  if (newcomers.length === 0) return null;
  const corridor = newcomers.find(({ kind }) => kind === 'corridor');
  if (corridor) return { reason: `the corridor ${corridor.id} is new` };
  // A leader with the earlier file would not wait for this pad's leases between roster changes (S1).
  const passive = newcomers.find(isPassiveMember);
  if (passive && !known.some(isPassiveMember))
    return {
      reason: `${passive.id} is the zone's first pad with guard: robots`,
      fix: `give ${passive.id} guard: controller and the ssh address of another pad, whose board then runs both`,
    };
  const all = [...known, ...newcomers];
  if (all.length <= MAX_ROBOTS && all.filter((one) => !isDriven(one)).length <= MAX_PADS)
    return null;
  return {
    reason: `the zone has used all its ${MAX_ROBOTS} members or ${MAX_PADS} pads, counting removed ones`,
    fix: 'use the ID of a removed member of the same kind',
  };
}

/** A zone's settings without the marks that the numbering replaces, which may name deleted lines. */
export function withoutOrderMarks<Zone extends { robots?: unknown; pads?: unknown }>(
  zone: Zone,
  known: Ids,
): Zone {
  const isKnown = (id: unknown): boolean => known.some((one) => one.id === id);
  const unmarked = (list: unknown): unknown =>
    Array.isArray(list)
      ? list.map((entry) => {
          const { added: _, addedAfter, ...rest } = entry ?? {};
          return isKnown(rest.id) || isKnown(addedAfter) ? rest : entry;
        })
      : list;
  return { ...zone, robots: unmarked(zone.robots), pads: unmarked(zone.pads) };
}
