/**
 * Loads the configuration that a member starts with. Uses the compiled one if it matches this
 * release and these files. Only otherwise are the YAML parser and the schema imported.
 */

import { isCompatible, numberingOf } from '../settings/numbering.ts';
import { shownPath } from '../settings/shown-path.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { compiledPath, readCompiled } from './compiled.ts';
import { ownNumbering } from './number-sources.ts';
import type { NumberOptions } from './zone-numbers.ts';

export interface LoadMemberOptions extends Pick<NumberOptions, 'reported'> {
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

/** Rejects with the ConfigError that `loadSwarm` throws. */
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
  const { loadSwarm } = await import('./load.ts');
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
