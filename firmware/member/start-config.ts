/** Loads a member's configuration. Asks the swarm for the numbers that its own state lacks. */

import { memberCount, memberOf } from '../../src/protocol/index.ts';
import { compiledPath, readCompiled } from '../config/compiled.ts';
import { ownNumbering, storedStates } from '../config/stored-numbering.ts';
import type { NumberOptions } from '../config/zone-numbers.ts';
import { memberCredentials } from '../mqtt/broker-access.ts';
import { shownPath } from '../platform/command-line.ts';
import { ConfigError } from '../settings/config-error.ts';
import { isCompatible, numberingOf } from '../settings/numbering.ts';
import { memoryFolder } from '../settings/shared-id.ts';
import { connectsToTelemetry, type SwarmConfig } from '../settings/swarm-config.ts';
import { systemDisk } from '../store/disk.ts';
import { StoreError } from '../store/store-error.ts';
import {
  askNumbering,
  damagedLockError,
  NO_ANSWER,
  type SwarmAnswer,
  silentSwarmError,
} from './ask-numbering.ts';
import { loadStartKeys } from './start-keys.ts';

interface LoadMemberOptions extends Pick<NumberOptions, 'reported'> {
  /** The member's id. Absent for a robot that draws its slot. */
  readonly member?: string | undefined;
  /** One zone of a file with several. Defaults to the zone in which the member starts. */
  readonly zone?: string | undefined;
  /** The values of --set. */
  readonly set: readonly string[];
  /** ID of the release that is running; null for a checkout, which has no compiled configurations. */
  readonly release: string | null;
  /** Receives the reason why an existing compiled configuration is not used. */
  readonly onStale: (message: string) => void;
  readonly env?: NodeJS.ProcessEnv | undefined;
}

/**
 * Uses the compiled configuration if it matches this release and these files. Only otherwise are the
 * YAML parser and the schema imported. Rejects with the ConfigError that `loadSwarm` throws.
 */
export async function loadMemberSwarm(
  path: string,
  { member, zone, set, release, onStale, reported, env = process.env }: LoadMemberOptions,
): Promise<SwarmConfig> {
  const compiled =
    release === null || zone !== undefined ? null : readCompiled(path, { release, set }, env);
  if (typeof compiled === 'string') {
    const where = shownPath(compiledPath(path));
    onStale(`${where}: ${compiled}; loading the swarm file instead, which is slower`);
  } else if (compiled !== null && hasKnownNumbers(compiled, member, reported)) return compiled;
  const { loadSwarm } = await import('../config/load.ts');
  return loadSwarm(path, { member, zone, set, env, self: member, reported });
}

/** A compiled configuration has the numbers of the lock, which the member's state may overrule. */
function hasKnownNumbers(
  compiled: SwarmConfig,
  member: string | undefined,
  reported: NumberOptions['reported'],
): boolean {
  if (member === undefined || compiled.anonymous) return true;
  const members = numberingOf(compiled.roster);
  const known = [ownNumbering(compiled, member), reported?.get(compiled.zone)];
  return known.every((one) => isCompatible(one?.members ?? [], members));
}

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
