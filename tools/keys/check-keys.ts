/**
 * Validates the keys on this machine: the administrator's, one member's, or those of several
 * members that share the machine.
 */

import { existsSync } from 'node:fs';
import { ADMINISTRATOR_ID, configError, keyPath, shownPath } from '../../firmware/config/index.ts';
import { type KeyScope, loadKeyFile, memberMismatch } from '../../firmware/member/index.ts';
import { memberIds, type Roster } from '../../src/protocol/index.ts';

/**
 * Throws ConfigError for the first unusable key. If the path contains `%id`, at least one key must
 * exist.
 */
export function checkKeys(
  config: KeyScope & { readonly roster: Roster },
  env: NodeJS.ProcessEnv = process.env,
): void {
  const { key, roster } = config;
  if ('env' in key || keyPath(key.file, 'x') === key.file) {
    loadKeyFile(config, ADMINISTRATOR_ID, env);
    return;
  }
  const here = [ADMINISTRATOR_ID, ...memberIds(roster)].filter((id) =>
    existsSync(keyPath(key.file, id)),
  );
  if (here.length === 0)
    throw configError(
      shownPath(key.file),
      'no key file found for any member or for the administrator',
      'import a member key with roost join --accept, or create a key for a new swarm with: ' +
        `roost keygen ${shownPath(keyPath(key.file, ADMINISTRATOR_ID))}`,
    );
  for (const id of here) {
    const mismatch = memberMismatch(loadKeyFile(config, id, env), config, id);
    if (mismatch && id !== ADMINISTRATOR_ID) throw mismatch;
  }
}
