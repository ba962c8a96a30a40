/** Recovers a zone's numbering from the state files on this machine. */

import { readdirSync } from 'node:fs';
import {
  asListed,
  isDriven,
  isWellFormed,
  type NumberedMember,
  type Numbering,
  numberingOf,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import { knownMembers, storedStates } from '../../firmware/member/index.ts';
import type { Durable } from '../../src/protocol/index.ts';

/** Null if no member has state here. Where the state is inconclusive, the numbering in use stays. */
export function storedNumbering(config: SwarmConfig, locked: Numbering): Numbering | null {
  const own = [...storedStates(config).values()];
  if (own.length === 0) return null;
  const states = storedStates(config, undefined, idsWithState(config.state));
  const inFile = numberingOf(asListed(config).roster);
  const members: NumberedMember[] = [];
  const current = locked.length > 0 ? locked : inFile;
  for (const id of storedIds(own, states, inFile)) {
    const pad = members.filter((one) => !isDriven(one)).length;
    const member =
      [...locked, ...inFile].find((one) => one.id === id) ??
      deletedMember(id, states.get(id), own, pad);
    if (member === null) return current;
    const isAdded = members.at(-1)?.added || (isDriven(member) ? pad > 0 : member.added);
    members.push({ ...member, added: isAdded || undefined });
  }
  return isWellFormed(members) ? members : current;
}

function idsWithState(folder: string): string[] {
  try {
    return readdirSync(folder).flatMap((name) => /^(.+)\.state$/.exec(name)?.[1] ?? []);
  } catch {
    return [];
  }
}

/** The ids by roster index. */
function storedIds(
  own: readonly Durable[],
  states: ReadonlyMap<string, Durable>,
  inFile: Numbering,
): string[] {
  const [longest] = own.map(({ listed = [] }) => listed).sort((a, b) => b.length - a.length);
  if (longest!.length > 0) return longest!.map(({ id }) => id);
  const known = new Map(own.flatMap((durable) => knownMembers(durable, states)));
  if ([...known].every(([member, id]) => inFile[member]?.id === id))
    return inFile.map(({ id }) => id);
  // Passive pads send no frames, so the state of a release without the list omits them.
  const passive = inFile.filter(({ guard }) => guard === 'robots').map(({ id }) => id);
  const length = Math.max(known.size + passive.length, Math.max(...known.keys()) + 1);
  return Array.from(
    { length },
    (_, member) => known.get(member) ?? passive.shift() ?? `former-${member}`,
  );
}

/** Tells from the state what a deleted line described. `pad` is the next pad index. */
function deletedMember(
  id: string,
  state: Durable | undefined,
  others: readonly Durable[],
  pad: number,
): NumberedMember | null {
  // Only a controller has a floor.
  const isController = ({ acceptors }: Durable): boolean =>
    Object.values(acceptors).some(({ floorEpoch }) => floorEpoch > 0);
  if (state) return { id, kind: isController(state) ? 'pad' : 'robot' };
  if (others.some(({ listed }) => listed?.some((one) => one.id === id && one.added)))
    return { id, kind: 'robot' };
  const isPassive = others.some((other) => pad in other.acceptors && !isController(other));
  return isPassive ? { id, kind: 'pad', guard: 'robots' } : null;
}
