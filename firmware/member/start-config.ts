/** Loads a member's configuration. Asks the swarm for the numbers that its own state lacks. */

import { memberCount, memberOf } from '../../src/protocol/index.ts';
import { type LoadMemberOptions, loadMemberSwarm } from '../config/load-member.ts';
import { ownNumbering } from '../config/number-sources.ts';
import { memberCredentials } from '../mqtt/broker-access.ts';
import { ConfigError } from '../settings/config-error.ts';
import { isCompatible, numberingOf } from '../settings/numbering.ts';
import { memoryFolder } from '../settings/shared-id.ts';
import { connectsToTelemetry, type SwarmConfig } from '../settings/swarm-config.ts';
import { systemDisk } from '../store/disk.ts';
import { StoreError } from '../store/store-error.ts';
import { askNumbering, NO_ANSWER, type SwarmAnswer } from './ask-numbering.ts';
import { loadStartKeys } from './start-keys.ts';
import { storedStates } from './stored-members.ts';
import { damagedLockError, silentSwarmError } from './unknown-numbers.ts';

/** Rejects with a ConfigError, also if the member cannot learn its number. */
export async function loadStartConfig(
  path: string,
  options: LoadMemberOptions,
): Promise<SwarmConfig> {
  const { member: id, env } = options;
  const config = await loadMemberSwarm(path, options);
  if (id === undefined || config.anonymous || !config.boards.has(id) || isSettled(config, id))
    return config;
  const answer = await ask(config, id, env);
  if (answer.known)
    return loadMemberSwarm(path, { ...options, reported: new Map([[config.zone, answer.known]]) });
  if (config.givenNumbers || storedStates(config).size > 0) return config;
  const damaged = damagedLockError(config);
  if (damaged) throw damaged;
  // States are not signed, so they must not keep a member from starting.
  const doubt = silentSwarmError(config, answer)?.message;
  return doubt ? { ...config, warnings: [...(config.warnings ?? []), doubt] } : config;
}

/** Whether the member's own state, continued by the lock, numbers every member. */
function isSettled(config: SwarmConfig, id: string): boolean {
  const { roster, givenNumbers = 0 } = config;
  const own = ownNumbering(config, id);
  return (
    own?.isDoubtful === false &&
    isCompatible(own.members, numberingOf(roster)) &&
    Math.max(own.members.length, givenNumbers) >= memberCount(roster)
  );
}

async function ask(
  config: SwarmConfig,
  id: string,
  env: NodeJS.ProcessEnv | undefined,
): Promise<SwarmAnswer> {
  if (!connectsToTelemetry(config, id)) return NO_ANSWER;
  try {
    // The start reads these files again, and reports what is wrong with them.
    const disk = { ...systemDisk, keepDamaged: (path: string) => path };
    const state = memoryFolder(config, memberOf(config.roster, id)!);
    const { ring } = loadStartKeys({ ...config, state }, id, env, disk);
    const credentials = memberCredentials(config, id, env);
    return await askNumbering(config, { credentials, ring, self: id });
  } catch (error) {
    if (error instanceof ConfigError || error instanceof StoreError) return NO_ANSWER;
    throw error;
  }
}
