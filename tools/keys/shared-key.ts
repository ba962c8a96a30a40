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
    'identical robots share one key file, so they cannot get individual keys or a new key while running',
    'to change the key, generate a new one and reflash all members with empty state directories (docs/reference/large-sites.md)',
  );
}
