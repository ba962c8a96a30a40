/** What a member or a tool reports when nothing but the order of the lines gives the numbers. */

import { lockPath, readLocks } from '../config/members-lock.ts';
import { type ConfigError, configError } from '../settings/config-error.ts';
import { shownPath } from '../settings/shown-path.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { SwarmAnswer } from './ask-numbering.ts';

const COPY_LOCK =
  'copy members.lock from the computer that last ran roost up or roost flash, or from a board (/opt/roost/current/etc)';

/** A lock exists only if the swarm has run, so the order of the lines would be a guess. */
export function damagedLockError(config: SwarmConfig): ConfigError | null {
  const [damaged] = readLocks(config).damaged;
  if (damaged === undefined) return null;
  const ask = config.telemetry ? ', or try again while another member is online' : '';
  return configError(
    shownPath(damaged),
    "the members' numbers are unknown, because this file is damaged and no member has reported them",
    `${COPY_LOCK}${ask}. For a new swarm, delete the file`,
  );
}

/** Null unless members are running that do not report their numbers. */
export function silentSwarmError(config: SwarmConfig, answer: SwarmAnswer): ConfigError | null {
  const { silent, differing } = answer;
  if (silent.length === 0) return null;
  const where = shownPath(lockPath(config));
  const some = (ids: readonly string[]): string =>
    ids.length > 3 ? `${ids.slice(0, 3).join(', ')} and others` : ids.join(', ');
  return differing.length > 0
    ? configError(
        where,
        `this file is missing, and the swarm file's order differs from the numbers in use on ${some(differing)}`,
        COPY_LOCK,
      )
    : configError(
        where,
        `this file is missing, and no numbers were received from ${some(silent)}, so the swarm file's order applies`,
        `if lines were ever added, moved or deleted, ${COPY_LOCK}`,
      );
}

/** For a member that may be running under another's number. Null if a tool has numbered it. */
export function missingLockHint({ givenNumbers, anonymous }: SwarmConfig): string | null {
  return givenNumbers || anonymous
    ? null
    : `without members.lock, a member that has no state takes its number from the order of the lines; if they were ever added, moved or deleted, ${COPY_LOCK}, and restart it`;
}
