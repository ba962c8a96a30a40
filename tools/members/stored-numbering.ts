/** Recovers a zone's numbering from the state files on this machine. */

import { readdirSync } from 'node:fs';
import {
  asListed,
  type KnownNumbering,
  type Numbering,
  numberingOf,
  numberingOfStates,
  type StoredNumbering,
  type SwarmConfig,
  type ZoneLock,
} from '../../firmware/config/index.ts';
import { knownMembers, storedStates } from '../../firmware/member/index.ts';
import type { Durable } from '../../src/protocol/index.ts';

/** Null if no member has state here. Where the state is inconclusive, the file's order stays. */
export function numberingOnMachine(
  config: SwarmConfig,
  locks: readonly ZoneLock[],
  swarm: KnownNumbering | null | undefined,
): StoredNumbering | null {
  const file = numberingOf(asListed(config).roster);
  const own = storedStates(config);
  if (own.size === 0) return null;
  const request = { state: config.state, zone: config.zone, file, locks, swarm };
  const stored = numberingOfStates(own, request);
  if (stored) return stored;
  const states = storedStates(config, undefined, idsWithState(config.state));
  const listed = recoveredIds([...own.values()], states, file).map((id) => ({ id }));
  const completed = new Map([...own].map(([id, durable]) => [id, { listed, ...durable }]));
  const { members = file } = numberingOfStates(completed, request) ?? {};
  return { members, isGiven: false, isDoubtful: true };
}

function idsWithState(folder: string): string[] {
  try {
    return readdirSync(folder).flatMap((name) => /^(.+)\.state$/.exec(name)?.[1] ?? []);
  } catch {
    return [];
  }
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
  const passive = inFile.filter(({ guard }) => guard === 'robots').map(({ id }) => id);
  const length = Math.max(known.size + passive.length, Math.max(...known.keys()) + 1);
  return Array.from(
    { length },
    (_, member) => known.get(member) ?? passive.shift() ?? `former-${member}`,
  );
}
