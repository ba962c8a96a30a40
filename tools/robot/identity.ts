/** Explains why a process cannot be the member that it was asked to be. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { missingLockHint, type ZoneMembership } from '../../firmware/member/index.ts';
import { hasController, type MemberIndex, memberId, padOf } from '../../src/protocol/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { logOf, type MemberCommand } from './runner.ts';

export function duplicateError(
  command: MemberCommand,
  membership: ZoneMembership,
  reason: string,
): ExitError {
  const id = memberId(membership.config.roster, membership.self);
  const hint = missingLockHint(membership.config);
  if (hint) logOf(command, id).warn(hint);
  return new ExitError(duplicateIdText(id, reason) + newcomerHint(membership), EXIT.config);
}

export function duplicateIdText(id: string, reason: string): string {
  return `${id} is already running elsewhere: ${reason}; stop one of them, or give this one a different ID`;
}

/**
 * A robot that was appended without `added: true` takes the first pad's index, and a pad without
 * `addedAfter` that of an added robot. The owner of the index then answers as a duplicate.
 */
export function newcomerHint({
  config: { roster },
  self,
}: Pick<ZoneMembership, 'config' | 'self'>): string {
  const id = memberId(roster, self);
  const pad = padOf(roster, self);
  if (pad === null && self === roster.robots.length - 1)
    return `. If ${id} is new to this swarm, set added: true on its line in the swarm file, start it, then run: ${commandFor('member add', id)}`;
  if (pad !== null && pad > 0 && roster.pads[pad]!.addedAt === undefined)
    return `. If ${id} is new to this swarm, remove its line from the swarm file, then run: ${commandFor('member add', id, '--pad')}`;
  return '';
}

export function requireController({ roster }: SwarmConfig, self: MemberIndex): void {
  const pad = padOf(roster, self);
  if (pad === null || hasController(roster.pads[pad]!)) return;
  throw new ExitError(
    `pad ${memberId(roster, self)} has no controller to run (guard: robots); start only the robots, ` +
      'or set guard: controller in the swarm file',
    EXIT.config,
  );
}
