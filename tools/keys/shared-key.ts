/**
 * Identical robots share one key file, copied before they had names, so no key can be sent to just
 * one of them.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { configError, shownPath } from '../../firmware/config/index.ts';
import { isRobot, type MemberIndex } from '../../src/protocol/index.ts';

/** Throws ConfigError if the key of these members cannot be changed. */
export function requirePerMemberKeys(
  { anonymous, roster, file }: SwarmConfig,
  members: readonly MemberIndex[],
): void {
  if (!anonymous || !members.some((member) => isRobot(roster, member))) return;
  throw configError(
    shownPath(file),
    'its robots are all alike and share one copy of the key, so it cannot be changed while they run',
    'make a new key, and flash them all again with new state (docs/run/identical-robots.md)',
  );
}
