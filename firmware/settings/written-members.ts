/** Reads the members of a zone as written. It may be invalid, so entries of the wrong type are skipped. */

import { GUARD_NAMES, type PadEntry } from '../../src/protocol/index.ts';
import { DEFAULT_GUARD } from './defaults.ts';
import { isMapping, membersAt, type Path, valueAt } from './path.ts';

const MEMBER_LISTS = ['robots', 'pads', 'corridors'] as const;
type MemberList = (typeof MEMBER_LISTS)[number];

export interface WrittenMember {
  readonly path: Path;
  readonly member: Record<string, unknown>;
}

export interface NamedMember extends WrittenMember {
  readonly id: string;
}

/** The members in these lists, by default in all. */
export function membersOf(zone: unknown, ...lists: MemberList[]): WrittenMember[] {
  return (lists.length > 0 ? lists : MEMBER_LISTS)
    .flatMap((list) => membersAt(zone, list))
    .flatMap(({ member, path }) => (isMapping(member) ? { member, path } : []));
}

/** Like `membersOf`, but only those with an ID. */
export function namedMembersOf(zone: unknown, ...lists: MemberList[]): NamedMember[] {
  return membersOf(zone, ...lists).flatMap((one) =>
    typeof one.member.id === 'string' ? { ...one, id: one.member.id } : [],
  );
}

/** The member's `ssh`, or else the zone's, with `%id` replaced. Null if there is none. */
export function writtenSsh(zone: unknown, { id, member }: NamedMember): string | null {
  const ssh = member.ssh ?? valueAt(zone, ['ssh']);
  return typeof ssh === 'string' ? ssh.replaceAll('%id', id) : null;
}

/** A corridor has nothing to switch, so the robots guard it by default. */
export function writtenGuard(entry: unknown, kind = 'pads'): Pick<PadEntry, 'guard'> {
  const written = GUARD_NAMES.find((name) => name === valueAt(entry, ['guard']));
  return { guard: written ?? (kind === 'corridors' ? 'robots' : DEFAULT_GUARD) };
}
