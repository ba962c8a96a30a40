/**
 * Chooses the key file for a board: a per-member key if the master key is available to derive it,
 * otherwise a copy of the existing key file.
 */

import { existsSync } from 'node:fs';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import {
  ADMINISTRATOR_ID,
  configError,
  findMember,
  formatKeyFile,
  IDENTICAL_ID,
  keyPath,
  shownPath,
} from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { loadKeyFile, memberMismatch } from '../../../firmware/member/index.ts';
import { memberFile, openAdministrator, stillRevoked } from '../../keys/administrator.ts';
import { masterPathBeside } from '../../keys/master.ts';

interface BoardKey {
  /** The content of the board's key file, with a trailing newline. */
  readonly text: string;
  /** A warning for the user, or null. */
  readonly warning: string | null;
}

/** Throws ConfigError if there is no key for this member, or the member was revoked. */
export function boardKey(
  config: SwarmConfig,
  id: string,
  env: NodeJS.ProcessEnv = process.env,
): BoardKey {
  // Identical robots share one key, because per-member keys need names.
  const own = config.anonymous && id === IDENTICAL_ID ? null : ownKey(config, id, env);
  if (own !== null) return own;
  const copied = loadKeyFile(config, ADMINISTRATOR_ID, env);
  const mismatch = memberMismatch(copied, config, id);
  if (mismatch) throw mismatch;
  const warning =
    copied.member === id
      ? null
      : `${id} gets a copy of the shared swarm key, so it cannot take part in key rotation; to give it its own key, run ` +
        'roost keygen --master and flash again (see docs/reference/without-hub.md)';
  return { text: `${formatKeyFile(copied)}\n`, warning };
}

/**
 * Derives the key from the master key, or reads the member's file written by `roost join`. Returns
 * null if neither exists.
 */
function ownKey(config: SwarmConfig, id: string, env: NodeJS.ProcessEnv): BoardKey | null {
  if ('env' in config.key) return null;
  const { file } = config.key;
  const swarms = keyPath(file, ADMINISTRATOR_ID);
  if (existsSync(swarms) && existsSync(masterPathBeside(swarms))) {
    const administrator = openAdministrator(config, null, env);
    const member = findMember(config, id);
    if (stillRevoked(administrator.file, config.roster).includes(member))
      throw configError(
        shownPath(swarms),
        `${id} was revoked`,
        `if the robot was replaced or recovered, run ${commandFor('join', id, '--readmit --out -')} and flash again; otherwise delete its line`,
      );
    return { text: `${formatKeyFile(memberFile(administrator, member))}\n`, warning: null };
  }
  const members = keyPath(file, id);
  if (members === swarms || !existsSync(members)) return null;
  const given = loadKeyFile(config, id, env);
  const mismatch = memberMismatch(given, config, id);
  if (mismatch) throw mismatch;
  return { text: `${formatKeyFile(given)}\n`, warning: null };
}
