/** Looks up a member by the id that the user typed. */

import { listedPads, listedRobots, type MemberIndex, memberOf } from '../../src/protocol/index.ts';
import { commandFor, shownPath } from '../platform/command-line.ts';
import { configError } from '../settings/config-error.ts';
import { nearest } from '../settings/nearest.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';

/**
 * The roster index of `id`, which must have `role` if that is given. Throws a ConfigError that
 * suggests the nearest id, or lists all.
 */
export function findMember(
  config: Pick<SwarmConfig, 'file' | 'roster' | 'names'>,
  id: string,
  role?: 'robot' | 'pad',
): MemberIndex {
  const robots = listedRobots(config.roster).map((robot) => robot.id);
  const pads = listedPads(config.roster).map((pad) => pad.id);
  const where = shownPath(config.file);
  const members = [...robots, ...pads];
  const candidates = role === 'robot' ? robots : role === 'pad' ? pads : members;
  if (candidates.includes(id)) return memberOf(config.roster, id)!;
  if (members.includes(id)) {
    const other = role === 'robot' ? 'pad' : 'robot';
    const hint = `run ${commandFor(other, id)}, or specify a ${role}: ${candidates.join(', ')}`;
    throw configError(where, `'${id}' is a ${other}, not a ${role}`, hint);
  }
  const names = new Map(config.names);
  // A caller that requires an ID may have been given a name.
  const near =
    candidates.find((one) => names.get(one) === id) ??
    nearest(id, [...candidates, ...candidates.flatMap((one) => names.get(one) ?? [])]);
  const list = (ids: readonly string[]): string =>
    ids.map((one) => (names.has(one) ? `${one} '${names.get(one)}'` : one)).join(', ');
  const all = `robots: ${list(robots)}; pads: ${list(pads)}`;
  const hint =
    near === null ? `use an ID from the file (${all})` : `did you mean '${near}'? (${all})`;
  throw configError(where, `unknown ${role ?? 'member'} '${id}'`, hint);
}
