/** Translates what the user typed for a member, an ID or a display name, to the ID. */

import { nameKey } from '../../src/common/display-name.ts';
import { ConfigError, orConfigError } from '../settings/config-error.ts';
import { namesIn } from './display-names.ts';
import { applySettings } from './settings.ts';
import { readZones } from './zones.ts';

/**
 * Searches the swarm file at `path`, with the values of --set. Returns any text that is not a name
 * unchanged, also if the file is missing or invalid, so the caller reports these cases as for an ID.
 */
export function resolveMemberId(path: string, typed: string, set: readonly string[] = []): string {
  const members = orConfigError(() => {
    const chosen = readZones(path, { set });
    for (const { value } of chosen.zones) applySettings(value, chosen.set);
    return chosen.zones.flatMap(({ value }) => namesIn(value));
  });
  if (members instanceof ConfigError || members.some(({ id }) => id === typed)) return typed;
  return members.find(({ name }) => name !== null && nameKey(name) === nameKey(typed))?.id ?? typed;
}
