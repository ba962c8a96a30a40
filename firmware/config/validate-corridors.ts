/**
 * Validates corridors. Robots acquire resources in the order of their names, and a robot holds its
 * pad both when it arrives and when it leaves. A corridor whose name sorts before that of a pad
 * behind it could therefore cause a deadlock.
 */

import { MAX_PADS, robotsAccept } from '../../src/protocol/index.ts';
import type { Finding } from '../settings/finding.ts';
import { suggestion } from '../settings/nearest.ts';
import { type NamedMember, namedMembersOf, writtenGuard } from '../settings/written-members.ts';

type Named = Pick<NamedMember, 'id' | 'path'>;

/** One entry of a pad's `through`. */
interface Passage {
  readonly pad: Named;
  readonly corridor: Named;
}

export function validateCorridors(value: unknown): Finding[] {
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
