/** The name under which a member finds its key file, broker user, serial port and state folder. */

import { join } from 'node:path';
import { isRobot, type MemberIndex, memberId, robotAt } from '../../src/protocol/index.ts';
import type { SwarmConfig } from './swarm-config.ts';

/** Replaces `%id` on identical robots, and is their name until they have a slot. */
export const IDENTICAL_ID = 'robot';

/** The member's id. Identical robots share one, because their files exist before their ids do. */
export function sharedId(
  { roster, anonymous }: Pick<SwarmConfig, 'roster' | 'anonymous'>,
  self: MemberIndex,
): string {
  return anonymous && isRobot(roster, self) ? IDENTICAL_ID : memberId(roster, self);
}

/**
 * The folder of a member's durable state. A visitor has one per zone, because boot numbers, disk
 * ids and keys belong to a zone.
 */
export function memoryFolder(
  { roster, state, zone }: Pick<SwarmConfig, 'roster' | 'state' | 'zone'>,
  self: MemberIndex,
): string {
  return robotAt(roster, self)?.visitor ? join(state, zone) : state;
}
