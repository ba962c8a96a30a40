/** Gives a tool the numbers that the running swarm uses. */

import {
  type LoadOptions,
  loadSwarm,
  loadZones,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import {
  askNumbering,
  damagedLockError,
  loadKeyFile,
  NO_ANSWER,
  type SwarmAnswer,
  silentSwarmError,
  storedStates,
} from '../../firmware/member/index.ts';
import { brokerCredentials, MONITOR_USER } from '../../firmware/mqtt/index.ts';

/** There is no answer without telemetry, or on a computer that lacks the key or the password. */
export async function askSwarm(
  config: SwarmConfig,
  { isPartial = true } = {},
): Promise<SwarmAnswer> {
  if (config.anonymous || config.telemetry === null) return NO_ANSWER;
  try {
    const { ring } = loadKeyFile(config);
    return await askNumbering(config, {
      credentials: brokerCredentials(config, MONITOR_USER),
      ring,
      startsAll: !isPartial,
    });
  } catch (error) {
    if (error instanceof ConfigError) return NO_ANSWER;
    throw error;
  }
}

/** Like `loadSwarm`. Also throws a ConfigError if the swarm has run and its numbers are unknown. */
export async function loadRunningSwarm(
  path: string,
  options: LoadOptions,
  say: (line: string) => void,
): Promise<SwarmConfig> {
  const config = loadSwarm(path, options);
  const answer = await askSwarm(config);
  if (answer.known)
    return loadSwarm(path, { ...options, reported: new Map([[config.zone, answer.known]]) });
  if (!config.givenNumbers && storedStates(config).size === 0)
    for (const warning of requireNumbers(config, answer, { isPartial: true }))
      say(`warning: ${warning}`);
  return config;
}

/** For a command that only watches, and so continues without an answer. */
export async function withReportedNumbers(
  zones: readonly SwarmConfig[],
  path: string,
  options: LoadOptions,
): Promise<readonly SwarmConfig[]> {
  const answers = await Promise.all(zones.map((zone) => askSwarm(zone)));
  const reported = new Map(zones.map(({ zone }, at) => [zone, answers[at]!.known]));
  return answers.some(({ known }) => known) ? loadZones(path, { ...options, reported }) : zones;
}

/**
 * Call when only the order of the lines is left. Returns warnings, or throws a ConfigError if that
 * order would be a guess. A command that starts all members afresh is not `isPartial`.
 */
export function requireNumbers(
  config: SwarmConfig,
  answer: SwarmAnswer,
  { isPartial }: { readonly isPartial: boolean },
): string[] {
  if (config.anonymous) return [];
  const damaged = isPartial ? damagedLockError(config) : null;
  if (damaged) throw damaged;
  const silent = silentSwarmError(config, answer);
  if (silent && isPartial && answer.differing.length > 0) throw silent;
  return silent ? [silent.message] : [];
}
