/**
 * Finds the unwired pads that run on another pad's board, because they have its SSH address. It reads
 * a zone as written, which may be invalid, because the UDP addresses depend on the result.
 */

import { isPassive } from '../../src/protocol/index.ts';
import type { Finding } from '../settings/finding.ts';
import { type Path, valueAt } from '../settings/path.ts';
import type { HostedPads } from '../settings/swarm-config.ts';
import { namedMembersOf, writtenGuard, writtenSsh } from '../settings/written-members.ts';
import { sshDestination } from './ssh-entry.ts';

/** A member that needs a computer. */
interface Entry {
  readonly id: string;
  readonly path: Path;
  readonly address: string;
  readonly isPad: boolean;
  readonly isWired: boolean;
}

/** `deployed` returns the IDs in the order in which they joined the swarm, as far as that is known. */
export function findHostedPads(zone: unknown, deployed: () => readonly string[]): HostedPads {
  const hub = valueAt(zone, ['hub']);
  return sharers(zone).flatMap((group) => {
    if (obstacleIn(group, hub) !== null) return [];
    const host = hostOf(group, hub, deployed);
    return group.flatMap((one) => (one === host ? [] : [[one.id, host.id] as const]));
  });
}

/** The members that have one SSH address, but cannot share a board. Only `flash` refuses them. */
export function sharedAddressWarnings(zone: unknown): Finding[] {
  return sharers(zone).flatMap((group) => {
    const obstacle = obstacleIn(group, valueAt(zone, ['hub']));
    if (obstacle === null) return [];
    const [first, second] = group as [Entry, Entry];
    return {
      path: [...second.path, 'ssh'],
      also: [[...first.path, 'ssh'], ['ssh']],
      what: `${first.id} and ${second.id} have the same SSH address, ${first.address}, which roost flash refuses, because ${obstacle.reason}`,
      fix: obstacle.fix,
    };
  });
}

/** The groups of members with the same address. */
function sharers(zone: unknown): Entry[][] {
  const entries = namedMembersOf(zone, 'robots', 'pads').flatMap((one): Entry[] => {
    const { id, path, member } = one;
    const ssh = writtenSsh(zone, one);
    if (ssh === null || isPassive(writtenGuard(member)) || member.visitor === true) return [];
    const isWired = isWiredBoard(member.board);
    return [{ id, path, address: sshDestination(ssh), isPad: path[0] === 'pads', isWired }];
  });
  const groups = Map.groupBy(entries, ({ address }) => address);
  return [...groups.values()].filter((group) => group.length > 1);
}

function hostOf(group: readonly Entry[], hub: unknown, deployed: () => readonly string[]): Entry {
  const fixed = group.find(({ id }) => id === hub) ?? group.find(({ isWired }) => isWired);
  if (fixed) return fixed;
  const known = deployed().flatMap((id) => group.filter((one) => one.id === id));
  return known[0] ?? group[0]!;
}

export function isWiredBoard(board: unknown): boolean {
  return board !== 'virtual' && valueAt(board, ['virtual']) === undefined;
}

function obstacleIn(
  group: readonly Entry[],
  hub: unknown,
): { readonly reason: string; readonly fix: string } | null {
  const fix = 'use %id, as in "ssh: pi@%id.local", or set ssh for each member';
  if (!group.every(({ isPad }) => isPad)) return { reason: 'a robot needs its own board', fix };
  const [wired, ...others] = group.filter(({ isWired }) => isWired);
  if (wired === undefined) return null;
  if (others.length > 0)
    return { reason: 'a board runs only one pad that is not board: virtual', fix };
  if (hub !== wired.id && group.some(({ id }) => id === hub))
    return { reason: `the board belongs to ${wired.id}`, fix: `set hub: ${wired.id}` };
  return null;
}
